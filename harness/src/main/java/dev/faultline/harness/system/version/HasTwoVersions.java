package dev.faultline.harness.system.version;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.option.Options;

/** A system whose declaration has an old and a new version. */
public interface HasTwoVersions {
    /** Whether old and new replicas of one service must work at the same time. */
    boolean promisesSideBySide();

    /** Whether the old version must work again on what the new one has stored. */
    boolean promisesRollback();

    /** The deployment of this cluster. Each call for one cluster returns the same. */
    Deployment deployment(Cluster cluster, Options options);
}
