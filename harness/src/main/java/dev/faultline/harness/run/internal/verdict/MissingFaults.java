package dev.faultline.harness.run.internal.verdict;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.TestRecord;
import java.util.List;

/** The rule that the requested faults were injected. */
final class MissingFaults {
    private MissingFaults() {}

    static List<Result> check(StoredRun run) {
        return check(run.test(), run.faults());
    }

    static List<Result> check(TestRecord test, FaultsRecord faults) {
        return !test.faults().isEmpty() && faults.faults().isEmpty()
                ? List.of(new Result.Doubt(
                        Cause.FAULT_MISSING,
                        "no fault was injected, although these were requested: " + String.join(", ", test.faults())))
                : List.of();
    }
}
