package dev.faultline.replay.internal;

import dev.faultline.harness.run.Test;
import dev.faultline.harness.run.asked.ScriptedWorkload;
import dev.faultline.harness.run.internal.settings.Setting;

/** Recognizes the tests that shrinking leaves. */
public final class ShrunkTestDetector {
    /** The name of the schedule if the workload still generates the operations. The name {@code asked.json} would turn off the rules on outages. */
    public static final String SCHEDULE = "shrunk.json";

    private ShrunkTestDetector() {}

    public static boolean isShrunk(Test test) {
        return test.workload() instanceof ScriptedWorkload<?>
                || test.settings()
                        .find(Setting.SCHEDULE)
                        .filter(file -> file.endsWith(SCHEDULE))
                        .isPresent();
    }
}
