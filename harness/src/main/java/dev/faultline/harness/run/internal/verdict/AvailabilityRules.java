package dev.faultline.harness.run.internal.verdict;

import dev.faultline.harness.store.FaultsRecord;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The rules on whether the system served when it should have. */
final class AvailabilityRules {
    private AvailabilityRules() {}

    static List<RuleResult> keptServing(StoredRun run) {
        if (!run.mustServe()) {
            return RuleResult.exempt("the clients followed a script, or changed the cluster's members");
        }
        ProgressRule rule = run.progress();
        Set<String> served = new HashSet<>(run.window().earlier().served());
        served.addAll(rule.served(run.window().service()));
        List<RuleResult> missed = run.test().safetyOnly() ? List.of() : FailoverRules.missed(run);
        // Faults that followed a missed failover were not prolonged, so they show nothing more.
        List<RuleResult> results = missed.isEmpty() ? rule.results(served) : missed;
        return run.ownLoad().withoutClient() && results.stream().noneMatch(RuleResult.Doubt.class::isInstance)
                ? RuleResult.exempt("only the port was probed")
                : results;
    }

    static List<RuleResult> recovered(StoredRun run) {
        FaultsRecord.Recovery recovery = run.faults().recovery();
        if (recovery == null) {
            return List.of(
                    new RuleResult.Doubt(Cause.INTERRUPTED, "the run ended before the cluster's recovery was checked"));
        }
        return recovery.recoveredAt() == null
                ? List.of(
                        new RuleResult.Doubt(Cause.NOT_RECOVERED, "the cluster did not recover: " + recovery.detail()))
                : List.of(new RuleResult.Evidence("the system was ready at the end: " + recovery.criterion()));
    }

    static List<RuleResult> regainedRate(StoredRun run) {
        return RuleResult.doubts(
                Cause.NOT_RECOVERED,
                Stream.ofNullable(run.load().rateAtEnd())
                        .map(rate -> String.format(
                                Locale.ROOT,
                                "the system stayed slow after the faults: its replies allowed only %.1f of the earlier %.1f op/s",
                                rate,
                                run.test().rate())));
    }

    /** A readiness check can pass although every request fails. */
    static List<RuleResult> servedAfterFaults(StoredRun run) {
        if (run.ownLoad().withoutClient()) {
            return RuleResult.exempt("only the port was probed");
        }
        if (!run.load().unhealthy().isEmpty()) {
            return List.of(new RuleResult.Undecided("the system was not healthy before the faults either"));
        }
        long healed = UnexplainedErrorFinder.lastHeal(run.faults());
        long served = run.window().service().operations().stream()
                .filter(call -> call.invokedAt() >= healed && run.serves(call))
                .count();
        return served == 0 && (!run.mustServe() || run.load().kinds() == null)
                ? RuleResult.exempt("the run had no closing load")
                : RuleResult.evidence(
                        served, "it served " + NameListFormat.count(served, "request") + " when no fault was left");
    }
}
