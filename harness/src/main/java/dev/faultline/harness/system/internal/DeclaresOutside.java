package dev.faultline.harness.system.internal;

import dev.faultline.harness.cluster.internal.OutsideAccess;

/** A system of the user's images, which runs behind a fence. */
public interface DeclaresOutside {

    /** The exceptions that the user has granted. */
    OutsideAccess outside();
}
