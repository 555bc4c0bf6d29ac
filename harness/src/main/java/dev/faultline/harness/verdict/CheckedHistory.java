package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.sanity.Substance;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.harness.client.capability.ExpectsFinalState;
import dev.faultline.harness.client.capability.ReadsBack;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.verdict.explain.CappedList;
import dev.faultline.harness.verdict.explain.ReplicaDivergenceVerdict;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the workload's checker finds in a history, after allowing for writes that may still arrive and for reads that show only a part of
 * the data.
 *
 * @param late empty unless the final reads were repeated
 * @param isCapped whether the reads show only a part of the data
 * @param replicas empty unless the final reads of the replicas differ
 */
record CheckedHistory(
        Finding finding,
        Optional<LateVisibleWrites> late,
        boolean isCapped,
        Optional<ReplicaDivergenceVerdict> replicas) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckedHistory.class);

    /** Runs the checker on the run's window. */
    static CheckedHistory of(StoredRun run) {
        if (run.deployment().isPresent()) {
            // The search has restored volumes between the operations, which no checker of a history allows for.
            return new CheckedHistory(
                    run.deployment().get().findings().get(0), Optional.empty(), false, Optional.empty());
        }
        History history = run.window().history();
        Checker checker = run.workload().checker(run.options());
        Optional<LateVisibleWrites> late = LateVisibleWrites.of(run.workload(), run.options(), history);
        Set<String> partlyTried = SelectionRules.partlyTried(run);
        Finding found = (run.furtherStacks().isEmpty() && partlyTried.isEmpty())
                        || run.journey().isEmpty()
                ? unlessCutShort(run, check(checker, history))
                : JourneyChecker.find(run.journey().orElseThrow(), partlyTried);
        boolean staysMissing = !(found.verdict() instanceof Valid)
                && late.filter(LateVisibleWrites::isStillArriving).isEmpty();
        Optional<CappedList> cap = staysMissing
                ? CappedList.find(run.folder(), history, run.faults().faults())
                : Optional.empty();
        Finding revised = cap.map(list -> list.revise(found, run.workload().checker(run.options()), history))
                .or(() -> late.map(data -> data.revise(found, run.workload().checker(run.options()))))
                .orElse(found);
        Optional<ReplicaDivergenceVerdict> replicas = run.workload()
                .replicas(run.options())
                .filter(any -> cap.isEmpty())
                .flatMap(compared -> ReplicaDivergenceVerdict.of(compared, history, run.test()));
        return new CheckedHistory(revised, late, cap.isPresent(), replicas);
    }

    /** A checker that throws must not hide what the other claims show. */
    private static Finding check(Checker checker, History history) {
        try {
            return Substance.find(checker, history);
        } catch (RuntimeException e) {
            LOG.error("the checker {} failed", checker.name(), e);
            return new Finding(
                    checker.name(),
                    Unknown.Kind.UNREADABLE.because(
                            TerminalSanitizer.line("the checker " + checker.name() + " failed: " + e)),
                    Map.of());
        }
    }

    /** A crash-point search that was stopped while it read its data back has not given late writes their time. */
    private static Finding unlessCutShort(StoredRun run, Finding found) {
        boolean mayBeLate = run.faults().recovery() == null
                && run.workload() instanceof ReadsBack readable
                && !readable.overwrites()
                && run.workload() instanceof ExpectsFinalState expects
                && expects.expectation(run.options()).isPresent();
        return mayBeLate
                        && found.verdict() instanceof Invalid
                        && SearchRecord.read(run.folder())
                                .filter(SearchRecord::provokes)
                                .isPresent()
                ? new Finding(
                        found.checker(),
                        Unknown.Kind.MAY_BE_STALE.because("the run was stopped before its final reads"),
                        Map.of())
                : found;
    }
}
