package dev.faultline.harness.verdict;

import dev.faultline.checkers.finding.AnomalyKinds;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.verdict.RuleResult.Check;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.NotChecked;
import dev.faultline.harness.verdict.RuleResult.Remark;
import dev.faultline.harness.verdict.explain.VerdictRecordFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adds what the rules find on the further stacks of a search to the results of its own stack. Each stack is checked like a run of its
 * own, so a search is VALID only if all its stacks are.
 */
final class FurtherStackResults {
    private FurtherStackResults() {}

    /** The results of a claim on all stacks of the run. */
    static ClaimResults onAllStacks(Claim claim, StoredRun run) {
        if (run.deployment().isPresent()) {
            return ClaimResults.of(claim, run.deployment().get().rulesOf(claim), run);
        }
        List<RuleResult> results =
                new ArrayList<>(ClaimResults.of(claim, claim.rules(), run).results());
        run.furtherStacks()
                .forEach((directory, stack) -> ClaimResults.of(claim, claim.rules(), stack)
                        .results()
                        .forEach(result -> add(result, " (see " + directory + ")", results)));
        return new ClaimResults(claim, results);
    }

    private static void add(RuleResult result, String where, List<RuleResult> results) {
        if (result instanceof Doubt doubt && !results.contains(doubt)) {
            // The run's own stack has other faults of the same names.
            results.add(new Doubt(doubt.cause(), doubt.sentence() + where, null, doubt.check(), doubt.advice()));
        } else if (result instanceof Check check && check.state().isPresent()) {
            add(check, where, results);
        } else if (result instanceof RuleResult.Undecided
                || (result instanceof NotChecked gap && isNew(gap, results))) {
            results.add(result);
        } else if (result instanceof Remark remark && isNew(remark.clause(), results)) {
            results.add(new Remark(remark.clause().topic(), remark.clause().printed() + where));
        }
    }

    private static boolean isNew(Clause clause, List<RuleResult> results) {
        return results.stream()
                .noneMatch(other ->
                        other instanceof Remark known && known.clause().topic().equals(clause.topic()));
    }

    private static boolean isNew(NotChecked gap, List<RuleResult> results) {
        return results.stream()
                .noneMatch(other ->
                        other instanceof NotChecked known && known.topic().equals(gap.topic()));
    }

    /** A verdict has one finding of each checker. */
    private static void add(Check check, String where, List<RuleResult> results) {
        Check moved = new Check(withoutOperations(check.finding(), where), check.cause());
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof Check own
                    && own.finding().checker().equals(check.finding().checker())) {
                results.set(i, worse(own, moved));
                return;
            }
        }
        results.add(moved);
    }

    /** The operations that a witness cites are not in the run's own history. */
    private static Finding withoutOperations(Finding finding, String where) {
        String sentence = VerdictRecordFactory.reason(finding.verdict()) + where;
        Verdict verdict = finding.verdict() instanceof Unknown unknown
                ? unknown.kind().because(sentence)
                : Verdict.invalid(Witness.of(sentence));
        return new Finding(finding.checker(), verdict, finding.details());
    }

    private static Check worse(Check own, Check other) {
        if (own.finding().verdict() instanceof Invalid) {
            return new Check(merge(own.finding(), other.finding()), own.cause());
        }
        if (other.finding().verdict() instanceof Invalid) {
            return new Check(merge(other.finding(), own.finding()), other.cause());
        }
        return own.state().isPresent() ? own : other;
    }

    /** Keeps the symptoms of both, so that a known one cannot hide another. */
    private static Finding merge(Finding invalid, Finding other) {
        Map<String, Object> details =
                new LinkedHashMap<>(AnomalyKinds.merge(invalid, other).details());
        if (invalid.details().get(LogPatterns.MESSAGES) instanceof List<?> own
                && other.details().get(LogPatterns.MESSAGES) instanceof List<?> more) {
            details.put(
                    LogPatterns.MESSAGES,
                    Stream.concat(own.stream(), more.stream()).distinct().toList());
        }
        return new Finding(invalid.checker(), invalid.verdict(), details);
    }
}
