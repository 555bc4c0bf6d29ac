package dev.faultline.hunt.internal;

import dev.faultline.harness.fault.Trigger.FileCall;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up the sweeps of a hunt. A pair of a crash point and an effect passes only if acknowledged data existed and was read afterwards. */
final class PairCoverage {
    private final List<TrapEffect> effects;
    private final List<String> imageShapes;
    private final Continuation continuation;

    /** The sweeps, each with what its repetitions have shown. */
    private final List<TrapSearch> sweeps = new ArrayList<>();

    private final Set<RoundResult> stoppedRounds = new HashSet<>();

    /** The latest census of each workload. It has the points of the earlier ones, with more of their random names folded. */
    private final Map<String, SweepRecord> censuses = new TreeMap<>();

    /** The pairs of the rounds with a violation. Damage can show several trials later, so the next hunt must not put any of them off. */
    private final Set<Pair> suspected = new HashSet<>();

    private final Set<String> leftOut = new LinkedHashSet<>();
    private final Map<String, Long> millis = new TreeMap<>();
    private final Map<RoundResult, String> unconfirmed = new LinkedHashMap<>();
    private final Set<String> outlasted = new HashSet<>();

    PairCoverage(Scope.Reach reach, Continuation continuation) {
        this.effects = reach.realTime() ? reach.traps() : List.of();
        this.imageShapes = reach.imageShapes();
        this.continuation = continuation;
    }

    /** @param stopped whether the round is inconclusive because the hunt was stopped */
    void add(RoundResult round, Swept swept, boolean stopped) {
        SweepRecord sweep = swept.record();
        if (stopped) {
            stoppedRounds.add(round);
        }
        if (!swept.isConfirmation()) {
            censuses.put(round.workload(), sweep);
            sweeps.add(new TrapSearch(round, swept));
        } else if (!stopped && !sweeps.isEmpty()) {
            TrapSearch search = sweeps.get(sweeps.size() - 1);
            search.learn(round, swept);
            if (round.symptoms().stream().anyMatch(symptom -> symptom.startsWith(FailedStartRule.NAME + ":"))) {
                unconfirmed.remove(search.origin);
            }
        }
        if (round.violated() || round.suspicious() || swept.givenUp() != null) {
            sweep.trials().forEach(trial -> suspected.add(trial.pair()));
        }
        leftOut.addAll(sweep.leftOut());
        sweep.millis().forEach((stage, time) -> millis.merge(stage, time, Long::sum));
        if (swept.givenUp() != null) {
            unconfirmed.put(round, swept.givenUp());
        }
        outlasted.addAll(swept.outlasted());
    }

    private PairState state(Trial trial, TrapSearch search) {
        if (trial.fault() != null && search.blames(trial.pair())) {
            return search.confirmation().orElseThrow().violated() ? PairState.VIOLATION : PairState.DAMAGE;
        }
        if (trial.fault() != null && search.isUnresolved()) {
            return PairState.SUSPECT;
        }
        boolean refused = search.sweep.record().ending() == SweepRecord.Ending.REFUSAL;
        return switch (trial.outcome()) {
            case RECOVERED ->
                !isTrusted(search) ? PairState.INCONCLUSIVE : trial.counts() ? PairState.PASSED : PairState.NO_DATA;
            case FAILED ->
                search.confirmation().isPresent()
                        ? PairState.UNTRIED
                        : refused ? PairState.REFUSED : PairState.INCONCLUSIVE;
            case KNOWN_FATAL_LOG -> search.origin.violated() ? PairState.VIOLATION : PairState.INCONCLUSIVE;
            case NOT_REACHED -> PairState.NOT_REACHED;
            case NOTHING_TO_TEAR -> PairState.NOTHING_TO_TEAR;
            case NOT_PROVED -> PairState.INCONCLUSIVE;
        };
    }

    /** A sweep reads the logs after each trial, so a fatal line casts no doubt on the other trials. */
    private boolean isTrusted(TrapSearch search) {
        RoundResult round = search.origin;
        boolean harmless = !round.violated() || (Symptoms.areOnlyLogLines(round.symptoms()) && !round.suspicious());
        return search.confirmation().isPresent() || stoppedRounds.contains(round) || (harmless && round.isConclusive());
    }

    private Map<Pair, PairState> tried() {
        Map<Pair, PairState> tried = new HashMap<>();
        sweeps.forEach(search -> search.sweep
                .record()
                .trials()
                .forEach(trial -> tried.merge(trial.pair(), state(trial, search), PairState::first)));
        return tried;
    }

    private Map<Pair, PairState> states() {
        Map<Pair, PairState> all = tried();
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
        Set<String> withoutData =
                seen().map(point -> point.call() + " " + point.file()).collect(Collectors.toSet());
        seen().filter(SweepRecord.Point::holdsData)
                .forEach(point -> withoutData.remove(point.call() + " " + point.file()));
        List<Row> rows = cells.entrySet().stream()
                .map(row -> row(
                        row.getKey().get(0), row.getKey().get(1), row.getKey().get(2), row.getValue(), withoutData))
                .sorted(Comparator.comparing(Row::provocation)
                        .thenComparing(Row::file)
                        .thenComparing(Row::call))
                .toList();
        return new Points(
                names(rows.stream()),
                names(rows.stream().filter(row -> row.effects().containsValue(PairState.PASSED))),
                rows);
    }

    private Row row(
            String call, String file, String provocation, Map<String, PairState> cells, Set<String> withoutData) {
        Map<String, Integer> rounds = new TreeMap<>();
        for (String effect : cells.keySet()) {
            sweeps.stream()
                    .filter(search -> search.blames(new Pair(effect, call, file, provocation)))
                    .forEach(search -> rounds.putIfAbsent(
                            effect, search.confirmation().orElseThrow().number()));
        }
        return new Row(call, file, provocation, cells, withoutData.contains(call + " " + file), rounds);
    }

    private Stream<SweepRecord.Point> seen() {
        return censuses.values().stream().flatMap(sweep -> sweep.points().stream());
    }

    private static List<String> names(Stream<Row> rows) {
        return rows.map(row -> row.call() + " " + row.file())
                .distinct()
                .sorted()
                .toList();
    }

    /** The search that this round has begun, or belongs to. */
    Optional<TrapSearch> searchOf(RoundResult round) {
        return sweeps.stream()
                .filter(search -> search.origin.number() <= round.number()
                        && round.number() <= search.origin.number() + search.rounds())
                .findFirst();
    }

    /** The time that the sweeps spent in each stage. */
    Map<String, Long> millis() {
        return millis;
    }

    /** Why the hunt cannot pass. A start that was given up is harmless only if another round has shown that its error goes away. */
    Optional<String> whyUnknown() {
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
                        tried().values(),
                        List.of(PairState.PASSED, PairState.SUSPECT, PairState.VIOLATION, PairState.NO_DATA));
    }

    /** What was left out and how to include it, one line each. */
    List<String> leftOut() {
        List<String> lines = new ArrayList<>();
        List<PairState> states = points().states();
        for (PairState state : PairState.values()) {
            int count = Collections.frequency(states, state);
            if (count > 0 && !state.remedy.isEmpty()) {
                lines.add(count + (count == 1 ? " pair" : " pairs") + " of crash point and effect (" + state.meaning
                        + "): " + state.remedy);
            }
        }
        List<String> others = Stream.of(TrapEffect.values())
                .filter(effect -> !effects.contains(effect) && !imageShapes.contains(effect.word()))
                .map(Scope.Reach::word)
                .toList();
        if (!states.isEmpty() && !others.isEmpty()) {
            lines.add("other effects at crash points: add " + String.join(", ", others) + " to --faults");
        }
        if (!states.isEmpty()) {
            lines.add(neverReached());
        }
        lines.addAll(leftOut);
        return lines;
    }

    private String neverReached() {
        List<Trial> trials = sweeps.stream()
                .flatMap(search -> search.sweep.record().trials().stream())
                .filter(trial -> trial.fault() != null)
                .toList();
        List<String> unseen = FileCall.CALLS.stream()
                .filter(call -> seen().noneMatch(point -> point.call().equals(call)))
                .toList();
        return String.format(
                Locale.ROOT,
                "what the traps never reached: more than %,d acknowledged writes, %sand any call after its occurrence %,d; if compaction needs more, lower its threshold or declare an action",
                trials.stream().mapToLong(Trial::acknowledged).max().orElse(0),
                unseen.isEmpty() ? "" : "some kinds of file call (" + String.join(", ", unseen) + "), ",
                trials.stream().mapToInt(Trial::occurrence).max().orElse(0));
    }

    /** The pairs that the next hunt should try last. Once a continued hunt can add no more, a new cycle begins with its own pairs. */
    Set<Pair> passedOn() {
        Map<Pair, PairState> tried = tried();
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
