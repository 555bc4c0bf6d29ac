package dev.faultline.harness.verdict;

import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Judgement;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.fault.record.FailedStarts;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.store.ClaimRecord.State;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Reason;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.RuleResult.Check;
import dev.faultline.harness.verdict.RuleResult.Doubt;
import dev.faultline.harness.verdict.RuleResult.Excuse;
import dev.faultline.harness.verdict.RuleResult.Remark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The results of all claims, and the verdict that follows from them. The worst claim decides. */
public final class VerdictResults {
    /** The finding that holds all doubts. */
    static final String PROOF = "proof";

    /** The detail of that finding which marks an outage after the faults. A run that is INVALID lists no such cause. */
    public static final String OUTAGE = "outage after the faults";

    private static final int CAUSES_IN_SENTENCE = 5;

    /** After the workload's own, {@code verdict.json} lists these findings first. The first violation among them explains an INVALID. */
    private static final List<String> FIRST_FINDINGS = List.of(
            DeploymentWording.DEPLOY,
            StackFailure.CRASH,
            CheckResultRecord.FINDING,
            FailedStarts.FINDING,
            StackFailure.UNUSABLE,
            "stats",
            "logs",
            PROOF);

    private final List<ClaimResults> claims;
    private final Judgement judgement;

    VerdictResults(List<ClaimResults> claims, Map<String, Object> proofDetails) {
        this.claims = claims;
        List<Finding> findings =
                new ArrayList<>(all(Check.class).map(Check::finding).toList());
        findings.add(withCauses(proofDetails));
        findings.subList(1, findings.size()).sort(Comparator.comparing(VerdictResults::position));
        this.judgement = new Judgement(findings);
    }

    /** Applies the rules of every claim to the run. */
    static VerdictResults of(StoredRun run) {
        return new VerdictResults(
                Stream.of(Claim.values())
                        .map(claim -> FurtherStackResults.onAllStacks(claim, run))
                        .toList(),
                FaultRules.details(run));
    }

    private static int position(Finding finding) {
        int index = FIRST_FINDINGS.indexOf(finding.checker());
        return index < 0 ? FIRST_FINDINGS.size() : index;
    }

    private <R extends RuleResult> Stream<R> all(Class<R> type) {
        return claims.stream().flatMap(claim -> claim.all(type));
    }

    private Finding withCauses(Map<String, Object> proofDetails) {
        List<String> causes = all(Doubt.class)
                .sorted(Comparator.comparing(Doubt::cause))
                .map(Doubt::sentence)
                .toList();
        Map<String, Object> details = new LinkedHashMap<>(proofDetails);
        details.put("causes", causes);
        if (!causes.isEmpty() && claims.stream().anyMatch(claim -> claim.state() == State.VIOLATED)) {
            details.put(
                    Symptoms.DOUBTS,
                    all(Doubt.class)
                            .map(doubt -> Symptoms.ofCause(doubt.cause().code(), doubt.check()))
                            .distinct()
                            .toList());
        }
        if (all(Doubt.class)
                .anyMatch(doubt ->
                        doubt.cause() == Cause.OUTAGE_AFTER_FAULTS || doubt.cause() == Cause.MEMBER_NOT_SERVING)) {
            details.put(OUTAGE, true);
        }
        Verdict verdict = causes.isEmpty() ? Verdict.valid() : Verdict.unknown(String.join("; ", shortened(causes)));
        return new Finding(PROOF, verdict, details);
    }

    /** Replaces the end of a long list of doubts with their number. */
    static List<String> shortened(List<String> causes) {
        int more = causes.size() - CAUSES_IN_SENTENCE;
        return more <= 0
                ? causes
                : Stream.concat(causes.stream().limit(CAUSES_IN_SENTENCE), Stream.of("and " + more + " more"))
                        .toList();
    }

    /** Whether the run would be valid if its {@code sometimes} checks had held. */
    public static boolean lacksOnlySometimes(VerdictRecord verdict) {
        List<Reason> causes =
                verdict.causes().stream().filter(cause -> cause.claim() != null).toList();
        return !causes.isEmpty()
                && causes.stream().allMatch(cause -> cause.code().equals(Cause.CHECK_NEVER_HELD.code()));
    }

    /** The codes of the claims whose evidence a run of an earlier release never stored. */
    List<String> notCheckedAgain() {
        return claims.stream()
                .filter(claim ->
                        claim.all(RuleResult.NotCheckedAgain.class).findAny().isPresent())
                .map(claim -> claim.claim().code())
                .toList();
    }

    public Judgement judgement() {
        return judgement;
    }

    /** The causes of the run's verdict, the most likely root cause first. A doubt is no cause of an INVALID. */
    List<Reason> causes(Optional<CpuStarvation.Notice> machine) {
        return judgement.verdict() instanceof Unknown
                ? CauseOrder.ofUnknown(claims, machine)
                : CauseOrder.ofInvalid(claims);
    }

    /**
     * Adds the claims, the causes, the remarks and, if the run is valid, the limits of that verdict.
     *
     * @param hints remarks that belong to no claim
     * @param logError describes the commonest new error in the logs
     */
    VerdictRecord addTo(VerdictRecord verdict, List<Reason> causes, List<Remark> hints, @Nullable String logError) {
        List<Clause> clauses = new ArrayList<>(verdict.clauses());
        Stream.concat(all(Remark.class), hints.stream()).map(Remark::clause).forEach(clauses::add);
        if (judgement.verdict() instanceof Valid) {
            all(Excuse.class).map(Excuse::clause).forEach(clauses::add);
            claims.stream().flatMap(ClaimResults::gaps).distinct().forEach(clauses::add);
        } else if (judgement.verdict() instanceof Invalid) {
            all(RuleResult.BesideViolation.class)
                    .map(line -> Clause.Role.REMARK.clause(line.topic(), line.sentence()))
                    .forEach(clauses::add);
        }
        // A hint that the client is declared wrongly calls every other clue into question.
        Optional<String> clue = Stream.concat(hints.stream(), all(Remark.class))
                .filter(Remark::clue)
                .map(remark -> remark.clause().printed())
                .findFirst();
        return VerdictRecord.of(
                verdict.verdict(),
                clauses,
                verdict.findings(),
                verdict.violations(),
                verdict.operations(),
                verdict.checkMillis(),
                causes,
                claims.stream().map(ClaimResults::record).toList(),
                verdict.kind() == VerdictKind.INVALID ? clue.orElse(null) : null,
                logError);
    }
}
