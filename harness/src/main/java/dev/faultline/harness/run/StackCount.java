package dev.faultline.harness.run;

import dev.faultline.harness.search.frame.TrialBoard;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.DeclaresOutside;
import dev.faultline.harness.system.capability.RunsSideBySide;

/** Decides on how many stacks a search runs its trials at once. */
final class StackCount {
    private StackCount() {}

    static int of(Test test, TrialBoard.Plan plan) {
        if (!canRunSideBySide(test.system())
                || test.capture()
                || test.settings().searchUpgrade()) {
            return 1;
        }
        // A stack is worth its start only if it then has work for as long again.
        long worthwhile = plan.work().toMillis() / Math.max(1, 2 * plan.setUp().toMillis()) + 1;
        return test.settings()
                .find(Setting.STACKS)
                .orElseGet(() ->
                        worthwhile == 1 ? 1 : (int) Math.min(plan.capacity().getAsInt(), worthwhile));
    }

    private static boolean canRunSideBySide(SystemUnderTest system) {
        return system instanceof RunsSideBySide
                && system.hostSettings("n1").addressing().subnet().isEmpty()
                && !(system instanceof DeclaresOutside declared
                        && !declared.outside().grants().isEmpty());
    }
}
