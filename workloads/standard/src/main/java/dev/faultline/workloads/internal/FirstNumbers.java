package dev.faultline.workloads.internal;

import dev.faultline.harness.option.Options;
import dev.faultline.harness.run.internal.legacy.ReleaseBehavior;

/** Where generated numbers start. They avoid 0, which many servers take for "unset". */
public final class FirstNumbers {
    private FirstNumbers() {}

    /** The first key and the lowest value of a register. */
    public static long first(Options options) {
        return ReleaseBehavior.of(options).avoidsZero() ? 1 : 0;
    }

    /** The first element of a set. It is far above 1, so that IDs which a server assigns itself do not pass for elements. */
    public static long firstElement(Options options) {
        return ReleaseBehavior.of(options).avoidsZero() ? 1001 : 0;
    }
}
