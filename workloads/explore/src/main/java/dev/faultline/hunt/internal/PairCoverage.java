package dev.faultline.hunt.internal;

import dev.faultline.harness.fault.internal.trap.TrapEffect;
import dev.faultline.harness.run.internal.verdict.FailedStartRule;
import dev.faultline.harness.store.internal.SweepRecord;
import dev.faultline.harness.store.internal.SweepRecord.Pair;
import dev.faultline.harness.store.internal.SweepRecord.Trial;
import dev.faultline.harness.store.internal.Symptoms;
import dev.faultline.hunt.internal.HuntRecord.Points;
import dev.faultline.hunt.internal.HuntRecord.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Adds up the sweeps of a hunt. A pair of a crash point and an effect passes only if acknowledged data existed and was read afterwards. */
final class PairCoverage {
    private final List<TrapEffect> effects;
    private final Continuation continuation;
    private final Map<Pair, PairState> tried = new HashMap<>();

    /** The latest census of each workload. It has the points of the earlier ones, with more of their random names folded. */
    private final Map<String, SweepRecord> censuses = new TreeMap<>();

    /** The pairs of the rounds with a violation. Damage can show several trials later, so the next hunt must not put any of them off. */
    private final Set<Pair> suspected = new HashSet<>();

    private final Set<String> leftOut = new LinkedHashSet<>();
    private final Map<String, Long> millis = new TreeMap<>();
    private final Map<RoundResult, String> unconfirmed = new LinkedHashMap<>();
    private final Set<String> outlasted = new HashSet<>();
    private Optional<RoundResult> previous = Optional.empty();

    PairCoverage(List<TrapEffect> effects, Continuation continuation) {
        this.effects = effects;
        this.continuation = continuation;
    }

    /** @param stopped whether the round is inconclusive because the hunt was stopped */
    void add(RoundResult round, Swept swept, boolean stopped) {
        SweepRecord sweep = swept.record();
        if (!swept.isConfirmation()) {
            censuses.put(round.workload(), sweep);
        } else if (round.violated() || round.suspicious()) {
            previous.flatMap(before -> before.observed().sweep()).stream()
                    .flatMap(before -> Swept.bystanders(Swept.failed(before.record()), sweep).stream())
                    .forEach(trial -> tried.remove(trial.pair()));
        }
        // A sweep reads the logs after each trial, so a fatal line casts no doubt on the other trials.
        boolean located = (Symptoms.areOnlyLogLines(round.symptoms()) && round.isConclusive() && !round.suspicious())
                || !Swept.failed(sweep).isEmpty();
        boolean trusted = round.violated()
                ? located
                : stopped || round.isConclusive() || (located && damaged(round, swept) && !round.undecided());
        for (Trial trial : sweep.trials()) {
            tried.merge(
                    trial.pair(), state(trial, round, swept, trusted), BinaryOperator.minBy(Comparator.naturalOrder()));
            if (round.violated() || round.suspicious() || swept.givenUp() != null) {
                suspected.add(trial.pair());
            }
        }
        leftOut.addAll(sweep.leftOut());
        sweep.millis().forEach((stage, time) -> millis.merge(stage, time, Long::sum));
        if (round.symptoms().stream().anyMatch(symptom -> symptom.startsWith(FailedStartRule.NAME + ":"))) {
            previous.ifPresent(unconfirmed::remove);
        }
        if (swept.givenUp() != null) {
            unconfirmed.put(round, swept.givenUp());
        }
        outlasted.addAll(swept.outlasted());
        previous = Optional.of(round);
    }

    private static PairState state(Trial trial, RoundResult round, Swept swept, boolean trusted) {
        return switch (trial.outcome()) {
            case RECOVERED -> !trusted ? PairState.INCONCLUSIVE : trial.counts() ? PairState.PASSED : PairState.NO_DATA;
            case FAILED, KNOWN_FATAL_LOG -> ofFailure(round, swept);
            case NOT_REACHED -> PairState.NOT_REACHED;
            case NOTHING_TO_TEAR -> PairState.NOTHING_TO_TEAR;
            case NOT_PROVED -> PairState.INCONCLUSIVE;
        };
    }

    private static PairState ofFailure(RoundResult round, Swept swept) {
        if (round.violated()) {
            return PairState.VIOLATION;
        }
        if (damaged(round, swept)) {
            return PairState.DAMAGE;
        }
        return swept.leftNodeDown() && swept.givenUp() == null ? PairState.REFUSED : PairState.INCONCLUSIVE;
    }

    private static boolean damaged(RoundResult round, Swept swept) {
        return round.suspicious() && swept.record().ending() == SweepRecord.Ending.DAMAGE;
    }

    private Map<Pair, PairState> states() {
        Map<Pair, PairState> all = new HashMap<>(tried);
        censuses.values().stream()
                .flatMap(sweep -> sweep.pairs().stream())
                .forEach(pair -> all.putIfAbsent(
                        pair, continuation.passed().contains(pair) ? PairState.EARLIER : PairState.UNTRIED));
        return all;
    }

    Points points() {
        Map<List<String>, Map<String, PairState>> cells = new HashMap<>();
        states().forEach((pair, state) -> cells.computeIfAbsent(
                        List.of(pair.call(), pair.file(), pair.provocation()), any -> new TreeMap<>())
                .put(pair.effect(), state));
        List<Row> rows = cells.entrySet().stream()
                .map(row -> new Row(
                        row.getKey().get(0), row.getKey().get(1), row.getKey().get(2), row.getValue()))
                .sorted(Comparator.comparing(Row::provocation)
                        .thenComparing(Row::file)
                        .thenComparing(Row::call))
                .toList();
        return new Points(
                names(rows.stream()),
                names(rows.stream().filter(row -> row.effects().containsValue(PairState.PASSED))),
                rows);
    }

    private static List<String> names(Stream<Row> rows) {
        return rows.map(row -> row.call() + " " + row.file())
                .distinct()
                .sorted()
                .toList();
    }

    /** The time that the sweeps spent in each stage. */
    Map<String, Long> millis() {
        return millis;
    }

    /** Why the hunt cannot pass. A start that was given up is harmless only if another round has shown that its error goes away. */
    Optional<String> doubt() {
        return unconfirmed.entrySet().stream()
                .filter(entry -> !outlasted.contains(entry.getValue()))
                .map(entry -> "in round " + entry.getKey().number()
                        + " a node kept exiting, and no later round showed whether it would have started: "
                        + entry.getValue())
                .findFirst();
    }

    /** Whether the user has asked for disk faults, and no trial has shown anything. A workload without data can show only the recovery. */
    boolean isVacuous() {
        return effects.stream().anyMatch(effect -> effect != TrapEffect.KILL)
                && Collections.disjoint(
                        tried.values(), List.of(PairState.PASSED, PairState.VIOLATION, PairState.NO_DATA));
    }

    /** What was left out and how to include it, one line each. */
    List<String> leftOut() {
        List<String> lines = new ArrayList<>();
        Map<Pair, PairState> states = states();
        for (PairState state : PairState.values()) {
            int count = Collections.frequency(states.values(), state);
            if (count > 0 && !state.remedy.isEmpty()) {
                lines.add(count + (count == 1 ? " pair" : " pairs") + " of crash point and effect (" + state.meaning
                        + "): " + state.remedy);
            }
        }
        List<String> others = Stream.of(TrapEffect.values())
                .filter(effect -> !effects.contains(effect))
                .map(Scope.Reach::word)
                .toList();
        if (!states.isEmpty() && !others.isEmpty()) {
            lines.add("other effects at crash points: add " + String.join(", ", others) + " to --faults");
        }
        lines.addAll(leftOut);
        return lines;
    }

    /** The pairs that the next hunt should try last. Once a continued hunt can add no more, a new cycle begins with its own pairs. */
    Set<Pair> passedOn() {
        Set<Pair> pairs = new HashSet<>(tried.keySet());
        pairs.removeIf(pair -> tried.get(pair) != PairState.PASSED);
        boolean exhausted = !pairs.isEmpty()
                && (continuation.passed().containsAll(pairs) || !states().containsValue(PairState.UNTRIED));
        if (!exhausted) {
            pairs.addAll(continuation.latest());
        }
        pairs.removeAll(suspected);
        return pairs;
    }
}
