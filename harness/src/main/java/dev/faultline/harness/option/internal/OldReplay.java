package dev.faultline.harness.option.internal;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;

/**
 * Marks a run that repeats a simulated failure of release 0.3 or older. Such a run must produce the same history, so it
 * keeps the generators, the final operations and the timing of that release.
 */
public final class OldReplay {
    /** The option that the upgrade of a {@code replay.json} adds to its command. */
    public static final Option OPTION =
            Option.oneOf("as-release", "the release whose operations and timing the run keeps", "0.3");

    private OldReplay() {}

    /** Whether these are the options of such a run. */
    public static boolean is(Options options) {
        return options.all().containsKey(OPTION.name());
    }
}
