package dev.faultline.harness.verdict;

import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import java.util.List;
import java.util.Optional;

/** Says of an outage after the faults that an action or an upgrade may have changed the system for good. */
final class LastingChanges {
    private LastingChanges() {}

    static Rule explaining(Rule rule) {
        return run -> explain(rule.check(run), run.faults());
    }

    static List<RuleResult> explain(List<RuleResult> results, FaultsRecord faults) {
        Optional<String> advice = faults.faults().stream()
                .filter(fault -> fault.has(FaultEffect.LEAVES_CHANGES))
                .reduce((earlier, later) -> later)
                .map(fault -> "What " + fault.name() + " (" + fault.summary()
                        + ") has changed may remain. If that is the cause, a longer wait does not help.");
        return results.stream()
                .map(result -> result instanceof Doubt doubt
                                && doubt.cause() == Cause.OUTAGE_AFTER_FAULTS
                                && doubt.advice() == null
                        ? doubt.advising(advice.orElse(null))
                        : result)
                .toList();
    }
}
