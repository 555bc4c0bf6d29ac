package dev.faultline.harness.run.internal.callpoints;

import dev.faultline.harness.fault.internal.call.CallEffect;
import dev.faultline.harness.fault.internal.call.CallPoint;
import dev.faultline.harness.store.internal.CallPointsRecord.Outcome;
import dev.faultline.harness.store.internal.CallPointsRecord.Suspect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trials of a search. It estimates the time that they still need, and traces a violation back to them. */
final class TrialLog {
    private static final int SUSPECTS_MAX = 3;

    /** Until one has been measured, a trial is expected to take this long. */
    private static final Map<CallEffect, Long> USUAL_MILLIS =
            Map.of(CallEffect.RACE, 300L, CallEffect.RESET, 600L, CallEffect.KILL, 3_000L);

    final List<CallTrial> planned = new ArrayList<>();

    /** Those that injected a fault, in that order. */
    final List<CallTrial> sprung = new ArrayList<>();

    long count(Outcome outcome) {
        return planned.stream().filter(trial -> trial.outcome == outcome).count();
    }

    boolean hasMissed(CallPoint point) {
        return planned.stream()
                .anyMatch(trial -> trial.outcome == Outcome.NOT_REACHED
                        && trial.last().point().equals(point));
    }

    Duration timeLeft() {
        Map<CallEffect, Long> millis = new EnumMap<>(USUAL_MILLIS);
        sprung.stream()
                .collect(Collectors.groupingBy(
                        trial -> trial.last().effect(), Collectors.averagingLong(trial -> trial.took.toMillis())))
                .forEach((effect, mean) -> millis.put(effect, Math.round(mean)));
        return Duration.ofMillis(planned.stream()
                .filter(trial -> trial.outcome == Outcome.NOT_TRIED)
                .flatMap(trial -> trial.traps.stream())
                .mapToLong(trap -> millis.getOrDefault(trap.effect(), 0L))
                .sum());
    }

    /**
     * First come the trials whose data is wrong. The data of an operation belongs to the latest trial that began before it. Then come the
     * trials since the data was last right, and the latest one.
     *
     * @param ranks the positions in the history of the operations whose data is wrong
     */
    List<CallTrial> suspects(List<Integer> ranks, long rightAt) {
        Stream<CallTrial> owners = ranks.stream().sorted().flatMap(rank -> latestBefore(rank).stream());
        Stream<CallTrial> recent = Stream.concat(
                sprung.stream().filter(trial -> trial.heldAt - rightAt > 0), latestBefore(Integer.MAX_VALUE).stream());
        Map<String, CallTrial> byTrap = new LinkedHashMap<>();
        Stream.concat(owners, recent)
                .forEach(trial -> byTrap.putIfAbsent(trial.suspect().trap(), trial));
        return byTrap.values().stream().limit(SUSPECTS_MAX).toList();
    }

    private Optional<CallTrial> latestBefore(int rank) {
        return sprung.stream().filter(trial -> trial.firstRank <= rank).reduce((earlier, later) -> later);
    }

    /** Whether the run had no other trap than this one. */
    boolean hasOnly(Suspect suspect) {
        return sprung.stream().allMatch(trial -> trial.suspect().trap().equals(suspect.trap()));
    }
}
