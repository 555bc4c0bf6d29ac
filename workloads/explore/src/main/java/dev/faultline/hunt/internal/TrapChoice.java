package dev.faultline.hunt.internal;

import dev.faultline.harness.fault.Trigger.FileCall;
import dev.faultline.harness.fault.internal.trap.TrapEffect;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.time.Dice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Learns the crash points and the rare log lines of a system from its rounds, and chooses those that were tried least. Not thread-safe. */
final class TrapChoice {
    private static final int PER_ROUND = 10;
    private static final int LINES_PER_ROUND = 5;

    /** A node needs time to recover from an error, and more traps would mostly wait for that. */
    private static final int ERRORS_PER_ROUND = 4;

    /** A call that a node makes less often than this in a round is trapped at its next occurrence. */
    private static final int FREQUENT = 50;

    /** A round's traps are all of one class, because a node that cannot start is a finding only if none of its calls has failed. */
    private static final List<List<TrapEffect>> CLASSES = List.of(
            List.of(TrapEffect.KILL),
            List.of(TrapEffect.EIO, TrapEffect.FULL, TrapEffect.DELAY),
            List.of(TrapEffect.LOSE, TrapEffect.TORN, TrapEffect.LOSE_STRICT));

    private final Scope scope;

    /** The most calls that a node made in one round, by point. */
    private final Map<String, Long> points = new TreeMap<>();

    private final Set<String> startPoints = new TreeSet<>();
    private final Map<String, Long> lines = new TreeMap<>();

    /** How often each trap was set, by its effect and event. One that never springs must not keep the others out. */
    private final Map<String, Integer> set = new HashMap<>();

    private final Map<String, Integer> sprung = new HashMap<>();
    private int rounds;

    private record Candidate(TrapEffect effect, String point) {
        String key() {
            return effect.word() + " " + point;
        }
    }

    TrapChoice(Scope scope) {
        this.scope = scope;
    }

    void learn(Observed seen) {
        seen.points().forEach((point, calls) -> points.merge(point, calls, Math::max));
        startPoints.addAll(seen.startPoints());
        seen.lines().forEach((phrase, count) -> lines.merge(phrase, count, Long::sum));
        seen.sprung().forEach(trap -> sprung.merge(trap, 1, Integer::sum));
    }

    /** The values of {@code --trap} for a round at crash points. Until a round has shown some, they match any file. */
    List<String> atPoints(Dice dice) {
        List<List<TrapEffect>> classes = CLASSES.stream()
                .map(effects ->
                        effects.stream().filter(scope.reach().traps()::contains).toList())
                .filter(effects -> !effects.isEmpty())
                .toList();
        List<TrapEffect> effects = classes.get(rounds++ % classes.size());
        Collection<String> known = points.isEmpty()
                ? FileCall.CALLS.stream().map(call -> call + " *").toList()
                : points.keySet();
        List<String> traps = new ArrayList<>();
        for (Candidate one :
                leastTried(effects, known, "", effects.get(0).crashes() ? PER_ROUND : ERRORS_PER_ROUND, dice)) {
            long calls = points.getOrDefault(one.point(), 0L);
            traps.add(one.key()
                    + (calls < FREQUENT ? "" : " " + (1 + dice.below((int) Math.min(calls / 4, 1_000_000)))));
        }
        if (scope.reach().firstStart() && effects.get(0).crashes()) {
            leastTried(effects, startPoints, " first-start", 1, dice)
                    .forEach(one -> traps.add(one.key() + " " + (1 + dice.below(2)) + " first-start"));
        }
        return traps;
    }

    /** Each point occurs once among them. A trap counts as tried when it is set, and twice more when it springs. */
    private List<Candidate> leastTried(
            List<TrapEffect> effects, Collection<String> known, String phase, int most, Dice dice) {
        List<Candidate> all = effects.stream()
                .flatMap(effect -> known.stream().map(point -> new Candidate(effect, point)))
                .filter(one -> applies(one.effect(), one.point().split(" ", 2)[0]))
                .toList();
        Map<String, Candidate> chosen = new LinkedHashMap<>();
        dice.shuffled(all).stream()
                .sorted(Comparator.comparingInt((Candidate one) -> tries(one.key() + phase))
                        .thenComparingInt(one -> effects.stream()
                                .mapToInt(effect -> tries(new Candidate(effect, one.point()).key() + phase))
                                .sum()))
                .forEach(one -> chosen.putIfAbsent(one.point(), one));
        List<Candidate> first = chosen.values().stream().limit(most).toList();
        first.forEach(one -> set.merge(one.key() + phase, 1, Integer::sum));
        return first;
    }

    private int tries(String key) {
        return set.getOrDefault(key, 0) + 2 * sprung.getOrDefault(key, 0);
    }

    /** Only a write that is waiting for its sync can be torn, and a deletion needs no space. */
    private static boolean applies(TrapEffect effect, String call) {
        return switch (effect) {
            case TORN, DELAY -> call.equals("sync");
            case FULL -> !call.equals("delete") && !call.equals("sync");
            default -> true;
        };
    }

    /** The values of {@code --trap} for a round with triggers: the rarest of the lines that were tried least, and a leader change. */
    List<String> onEvents(Dice dice) {
        List<String> traps = new ArrayList<>(dice.shuffled(List.copyOf(lines.keySet())).stream()
                .sorted(Comparator.comparingInt((String phrase) -> tries("kill log " + phrase))
                        .thenComparing(phrase -> lines.getOrDefault(phrase, 0L)))
                .limit(LINES_PER_ROUND)
                .map(phrase -> "kill log " + phrase)
                .toList());
        traps.forEach(trap -> set.merge(trap, 1, Integer::sum));
        if (scope.system() instanceof HasLeader && !scope.nodeCounts().equals(List.of(1))) {
            traps.add("kill leader-change");
        }
        return traps;
    }
}
