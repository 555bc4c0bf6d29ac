package dev.faultline.harness.run.internal.verdict;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.internal.CrashPoints;
import java.util.List;

/** The rule that the requested faults were injected. */
final class MissingFaults {
    private MissingFaults() {}

    static List<Result> check(StoredRun run) {
        List<String> missing = run.load().missingFaults();
        boolean none = run.faults().faults().isEmpty()
                && CrashPoints.read(run.folder()).firstStart().isEmpty();
        if (none) {
            return check(run.test(), run.faults());
        }
        return missing.isEmpty()
                ? List.of()
                : List.of(new Result.Doubt(
                        Cause.FAULT_MISSING,
                        "these faults were requested, but could not be injected within twice the time limit: "
                                + String.join(", ", missing)));
    }

    static List<Result> check(TestRecord test, FaultsRecord faults) {
        return !test.faults().isEmpty() && faults.faults().isEmpty()
                ? List.of(new Result.Doubt(
                        Cause.FAULT_MISSING,
                        "no fault was injected, although these were requested: " + String.join(", ", test.faults())))
                : List.of();
    }
}
