package dev.faultline.harness.verdict.explain;

import dev.faultline.checkers.finding.AnomalyKinds;
import dev.faultline.checkers.finding.RemarkClauses;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.linear.LinearizabilityWitness.Other;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Judgement;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.fault.record.IdleLinkFaults;
import dev.faultline.harness.fault.record.RefusedEvictions;
import dev.faultline.harness.objective.Objectives;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.Clause.Role;
import dev.faultline.harness.store.FaultTraits;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.MetricsRecord.Outcome;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Cited;
import dev.faultline.harness.store.VerdictRecord.Counts;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.harness.store.VerdictRecord.Step;
import dev.faultline.harness.store.VerdictRecord.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the checkers' results into the record for {@code verdict.json}. */
public final class VerdictRecordFactory {
    /** The detail that marks a run in which progress during faults was not required. */
    public static final String SAFETY_ONLY = "safety only";

    private static final String HELD = "what held";

    /** Limits the stored operations. The verdict's sentence still gives the total. */
    private static final int CITED_MAX = 1000;

    private final Judgement judgement;
    private final History history;
    private final OperationsBeforeWindow earlier;
    private final FaultsRecord faults;
    private final int firstStartCrashes;
    private final String claim;
    private final long millis;
    private final Map<String, Counts> counts;

    /**
     * @param claim what holds of the operations if the verdict is valid
     * @param millis how long the check took
     */
    public VerdictRecordFactory(
            Judgement judgement,
            History history,
            OperationsBeforeWindow earlier,
            FaultsRecord faults,
            int firstStartCrashes,
            String claim,
            long millis) {
        this.judgement = judgement;
        this.history = history;
        this.faults = faults;
        this.firstStartCrashes = firstStartCrashes;
        this.claim = claim;
        this.millis = millis;
        this.earlier = earlier;
        this.counts = new TreeMap<>(earlier.operations());
        OperationsBeforeWindow.count(history, counts);
    }

    /**
     * Builds a record without a counterexample.
     *
     * @param causes the clauses of an unknown verdict
     * @param objectives the outcomes of the run's objectives
     */
    public VerdictRecord plain(List<Clause> causes, List<Outcome> objectives) {
        Verdict verdict = judgement.verdict();
        List<Clause> clauses = new ArrayList<>(
                verdict instanceof Valid ? survived() : verdict instanceof Unknown ? causes : violations());
        Optional<String> difference = judgement
                .finding(ReplicaDivergenceVerdict.NAME)
                .map(finding -> String.valueOf(finding.details().get(ReplicaDivergenceVerdict.DIFFERENCE)));
        if (difference.isPresent() && !isStated(difference.get(), clauses, objectives)) {
            Role role = verdict instanceof Valid ? Role.CONTRAST : Role.REASON;
            clauses.add(role.clause(ReplicaDivergenceVerdict.NAME, TerminalSanitizer.line(difference.get())));
        }
        // A workload's checker may remark that a difference is allowed, which only holds if the run is valid.
        if (difference.isEmpty() || verdict instanceof Valid) {
            remarks().forEach(clauses::add);
        }
        return record(verdict.word(), clauses, List.of());
    }

    /** Builds the record of a valid run that says itself what held, because counts of operations and faults would not. */
    public VerdictRecord valid(String held) {
        return record(VerdictKind.VALID.word(), List.of(Role.REASON.clause(HELD, held)), List.of());
    }

    /** Whether a clause is that of a finding which describes the replicas' difference: their own, or that of objectives which it decides. */
    private boolean isStated(String difference, List<Clause> clauses, List<Outcome> objectives) {
        Optional<Finding> ofObjectives = judgement
                .finding(Objectives.NAME)
                .filter(finding -> objectives.stream()
                        .anyMatch(outcome ->
                                outcome.verdict().equals(finding.verdict().word())
                                        && outcome.explanation().equals(difference)));
        return Stream.concat(judgement.finding(ReplicaDivergenceVerdict.NAME).stream(), ofObjectives.stream())
                .map(finding -> reason(finding.verdict()))
                .anyMatch(clauses.stream().map(Clause::text).toList()::contains);
    }

    /** A crash comes first, and the first violation of another kind follows it. */
    private List<Clause> violations() {
        return Stream.concat(crash().stream(), otherViolations().limit(1))
                .map(finding -> violated(reason(finding.verdict())))
                .toList();
    }

    private Optional<Finding> crash() {
        return judgement.finding(StackFailure.CRASH);
    }

    private Stream<Finding> otherViolations() {
        return judgement.findings().stream()
                .filter(finding -> finding.verdict() instanceof Invalid
                        && !finding.checker().equals(StackFailure.CRASH));
    }

    private static Clause violated(String sentence) {
        return Role.REASON.clause("violation", sentence);
    }

    private VerdictRecord invalid(String sentence, List<Clause> story, List<Violation> violations) {
        List<Clause> clauses = Stream.of(
                        Stream.of(violated(sentence)),
                        crash().map(found -> violated(reason(found.verdict()))).stream(),
                        story.stream())
                .flatMap(part -> part)
                .toList();
        return record(VerdictKind.INVALID.word(), clauses, violations);
    }

    private VerdictRecord record(String verdict, List<Clause> clauses, List<Violation> violations) {
        List<Clause> all = Stream.concat(clauses.stream(), further()).toList();
        return VerdictRecord.of(verdict, all, found(), violations, counts, millis, List.of(), List.of(), null, null);
    }

    /**
     * Builds a record with this violation and the other non-linearizable keys of the full history.
     *
     * @param seen the history that the witness refers to; it may be a part of the run with fewer invalid keys
     */
    public VerdictRecord notLinearizable(LinearizabilityWitness witness, History seen, LinearizabilityWitness whole) {
        List<Other> others = Stream.concat(Stream.of(new Other(whole.key(), whole.misfit())), whole.others().stream())
                .filter(other -> !Objects.equals(other.key(), witness.key()))
                .toList();
        return invalid(
                LinearizabilityExplainer.sentence(witness),
                LinearizabilityExplainer.rest(witness, others.size(), faults),
                Stream.concat(
                                Stream.of(violation(witness, LinearizabilityExplainer.steps(witness), seen)),
                                others.stream().map(this::brief))
                        .toList());
    }

    private Stream<Clause> remarks() {
        return judgement.findings().stream()
                .filter(finding -> finding.details().containsKey(Finding.REMARK))
                .map(finding -> Role.REMARK.clause(
                        "remark of " + finding.checker(),
                        TerminalSanitizer.line(String.valueOf(finding.details().get(Finding.REMARK)))));
    }

    /** Further reasons why the run is invalid, and a note on the operations that the report omits. */
    private Stream<Clause> further() {
        Stream<Clause> reasons = otherViolations()
                .skip(1)
                .map(finding -> Role.REMARK.clause(finding.checker(), reason(finding.verdict())));
        Stream<Clause> anomalies = judgement.findings().stream()
                .flatMap(finding -> Stream.concat(
                                AnomalyKinds.further(finding).stream(),
                                Stream.ofNullable(finding.details().get(AnomalyKinds.UNDECIDED)))
                        .map(sentence -> Role.REMARK.clause(
                                finding.checker(), TerminalSanitizer.line(String.valueOf(sentence)))));
        Stream<Clause> omitted = earlier.describe().map(note -> Role.REMARK.clause("earlier operations", note));
        return Stream.concat(Stream.concat(anomalies, reasons), omitted);
    }

    /** Builds a record from the operations that this witness cites. */
    public VerdictRecord told(Witness witness) {
        List<Cited> cited = witness.cited().stream()
                .limit(CITED_MAX)
                .map(c -> new Cited(
                        index(history, c.operation().invokedRank()), c.role(), c.culprit(), c.culprit() && !c.wrong()))
                .toList();
        long culprit = cited.stream()
                .filter(Cited::culprit)
                .findFirst()
                .orElse(cited.get(0))
                .invocation();
        FaultContextExplainer story = new FaultContextExplainer(witness, faults);
        String sentence = FaultContextExplainer.sentence(witness);
        return invalid(
                sentence,
                story.rest(),
                List.of(new Violation(null, sentence, culprit, List.of(), List.of(), "", cited)));
    }

    private List<Found> found() {
        return judgement.findings().stream()
                .map(f -> new Found(
                        f.checker(),
                        f.verdict().word(),
                        f.verdict() instanceof Valid ? formatCounts(f.details()) : reason(f.verdict()),
                        RemarkClauses.without(f.details())))
                .toList();
    }

    /** What a checker counted, in one line. */
    private static String formatCounts(Map<String, Object> details) {
        return details.entrySet().stream()
                .filter(detail ->
                        detail.getValue() instanceof Number && !detail.getKey().equals("peakBytes"))
                .map(detail -> format(((Number) detail.getValue()).longValue(), detail.getKey()))
                .collect(Collectors.joining(", "));
    }

    /** Makes the leading noun singular for a count of one: {@code 2 faults proved}, {@code 1 fault proved}. */
    private static String format(long count, String name) {
        return String.format(
                Locale.ROOT, "%,d %s", count, count == 1 ? name.replaceFirst("^(\\w+[^s\\W])s\\b", "$1") : name);
    }

    /** The sentence of a verdict that is not valid. */
    public static String reason(Verdict verdict) {
        if (verdict instanceof Invalid invalid) {
            return invalid.witness() instanceof LinearizabilityWitness witness
                    ? LinearizabilityExplainer.sentence(witness)
                    : FaultContextExplainer.sentence(invalid.witness());
        }
        return verdict instanceof Unknown unknown ? unknown.cause() : "";
    }

    private List<Clause> survived() {
        List<Window> proved = faults.faults().stream()
                .filter(window -> !faults.excuses(window)
                        && !IdleLinkFaults.includes(window)
                        && !RefusedEvictions.isWhole(window))
                .toList();
        Map<String, List<Window>> kinds =
                proved.stream().collect(Collectors.groupingBy(Window::kind, TreeMap::new, Collectors.toList()));
        List<String> each = new ArrayList<>();
        if (firstStartCrashes > 0) {
            each.add(firstStartCrashes + (firstStartCrashes == 1 ? " crash" : " crashes") + " in the first start");
        }
        kinds.values().forEach(windows -> each.add(counted(windows)));
        String through = each.isEmpty()
                ? "with no fault injected"
                : "despite " + String.join(", ", each)
                        + (proved.size() + firstStartCrashes == 1
                                ? ", which was proved to have taken effect"
                                : ", each proved to have taken effect");
        String held = String.format(
                Locale.ROOT,
                "%,d of %,d operations succeeded and %s, %s",
                counts.values().stream().mapToLong(Counts::ok).sum(),
                history.operations().size() + earlier.count(),
                claim,
                through);
        List<Clause> clauses = new ArrayList<>(List.of(Role.REASON.clause(HELD, held)));
        objectivesMet().ifPresent(met -> clauses.add(Role.REASON.clause(Objectives.NAME, met)));
        if (isSafetyOnly()) {
            clauses.add(Role.REASON.clause(SAFETY_ONLY, "progress during faults was not checked (--safety-only)"));
        }
        return clauses;
    }

    private boolean isSafetyOnly() {
        return judgement.findings().stream()
                .anyMatch(finding -> finding.details().containsKey(SAFETY_ONLY));
    }

    private Optional<String> objectivesMet() {
        Object kept = judgement
                .finding(Objectives.NAME)
                .map(finding -> finding.details().get(Objectives.KEPT))
                .orElse(0L);
        return kept.equals(0L)
                ? Optional.empty()
                : Optional.of(kept.equals(1L) ? "1 objective met" : "all " + kept + " objectives met");
    }

    private static String counted(List<Window> ofOneKind) {
        FaultTraits traits = ofOneKind.get(0).traits();
        return ofOneKind.size() + " " + (ofOneKind.size() == 1 ? traits.noun() : traits.pluralNoun());
    }

    private static Violation violation(LinearizabilityWitness witness, List<Operation> steps, History seen) {
        List<Step> order = witness.longestOrder().stream()
                .map(placed -> new Step(index(seen, placed.operation().invokedRank()), placed.stateAfter()))
                .toList();
        List<Long> core = steps.stream()
                .map(operation -> index(seen, operation.invokedRank()))
                .toList();
        return new Violation(
                witness.key(),
                LinearizabilityExplainer.sentence(witness),
                index(seen, witness.misfit().completedRank()),
                core,
                order,
                witness.deadEnd(),
                List.of());
    }

    /** Stores only the key and the violating operation, since one full counterexample is enough for a reader. */
    private Violation brief(Other other) {
        return new Violation(
                other.key(),
                LinearizabilityExplainer.sentence(other),
                index(history, other.misfit().completedRank()),
                List.of(),
                List.of(),
                "",
                List.of());
    }

    private static long index(History seen, int rank) {
        return seen.event(rank).index();
    }
}
