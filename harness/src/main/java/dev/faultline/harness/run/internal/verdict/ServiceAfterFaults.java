package dev.faultline.harness.run.internal.verdict;

import java.util.List;
import java.util.Set;

/** The rule that the system serves again once the faults are over. */
final class ServiceAfterFaults {
    private ServiceAfterFaults() {}

    static List<Result> check(StoredRun run) {
        if (run.isScripted()) {
            return List.of();
        }
        Set<String> answers = run.workload().answers();
        return UnexplainedErrors.finalOutage(run.service(), run.faults(), answers, run.failover())
                .filter(outage -> run.mustServe())
                .<Result>map(outage -> new Result.Doubt(Cause.OUTAGE_AFTER_FAULTS, outage))
                .or(() -> UnexplainedErrors.unseenReturn(run.service(), run.faults(), answers, run.failover())
                        .map(Result.Remark::new))
                .stream()
                .toList();
    }
}
