package dev.faultline.checkers.election;

import dev.faultline.checkers.election.ElectionHistory.Beat;
import dev.faultline.checkers.election.Heartbeat.News;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how long it took to replace leaders. Each step is timed from the invocation of the old leader's last
 * successful heartbeat:
 *
 * <ol>
 *   <li>detect: the first candidate learns that the old leader's session has ended;
 *   <li>trigger: the successor learns that;
 *   <li>elect: the successor learns that it is the leader;
 *   <li>notify: the successor's announcement reaches the last of the candidates that receive it;
 *   <li>reassign: the successor's first assignment is acknowledged.
 * </ol>
 *
 * <p>A failover counts only if all five steps were observed. That excludes, for example, a successor that joined after
 * the old leader had gone.
 */
final class FailoverTimes {
    private static final List<String> STEPS = List.of("detect", "trigger", "elect", "notify", "reassign");
    private static final long NANOS_A_MILLI = 1_000_000;

    private record Topic(String kind, long subject) {}

    /** When each candidate was first notified of a topic. All times here are milliseconds since the run began. */
    private final Map<Topic, Map<Long, Long>> notified = new HashMap<>();

    private final NavigableMap<Long, Beat> lastBeatByEpoch = new TreeMap<>();
    private final Map<Long, Long> assignedByEpoch = new HashMap<>();

    FailoverTimes(ElectionHistory election) {
        for (Beat beat : election.beats()) {
            for (News news : beat.answer().news()) {
                notified.computeIfAbsent(new Topic(news.kind(), news.subject()), topic -> new HashMap<>())
                        .putIfAbsent(
                                beat.answer().candidate(),
                                beat.operation().completedAt() / NANOS_A_MILLI - news.ageMillis());
            }
        }
        election.leading().forEach(beat -> lastBeatByEpoch.put(beat.epoch(), beat));
        election.acknowledged()
                .forEach(access -> assignedByEpoch.putIfAbsent(
                        access.plan().epoch(), access.operation().completedAt() / NANOS_A_MILLI));
    }

    /** Returns the upper median of each step, and the duration of the longest timed failover. */
    Map<String, Object> metrics() {
        List<Beat> leaders = List.copyOf(lastBeatByEpoch.values());
        List<List<Long>> timed = IntStream.range(1, leaders.size())
                .mapToObj(i -> stepsSeen(leaders.get(i - 1), leaders.get(i)))
                .filter(steps -> steps.size() == STEPS.size())
                .toList();
        Map<String, Object> metrics = new LinkedHashMap<>();
        metrics.put("failovers timed", timed.size());
        if (!timed.isEmpty()) {
            for (int step = 0; step < STEPS.size(); step++) {
                metrics.put("ms to " + STEPS.get(step), sorted(timed, step).get(timed.size() / 2));
            }
            metrics.put(
                    "ms for the longest of them",
                    sorted(timed, STEPS.size() - 1).get(timed.size() - 1));
        }
        return metrics;
    }

    private static List<Long> sorted(List<List<Long>> timed, int step) {
        return timed.stream().map(steps -> steps.get(step)).sorted().toList();
    }

    private List<Long> stepsSeen(Beat old, Beat next) {
        long silent = old.operation().invokedAt() / NANOS_A_MILLI;
        long successor = next.answer().candidate();
        Map<Long, Long> gone = notified(News.GONE, old.answer().candidate());
        return Stream.of(
                        gone.values().stream().min(Long::compare),
                        Optional.ofNullable(gone.get(successor)),
                        Optional.ofNullable(notified(News.ELECTED, next.epoch()).get(successor)),
                        notified(News.ANNOUNCED, next.epoch()).values().stream().max(Long::compare),
                        Optional.ofNullable(assignedByEpoch.get(next.epoch())))
                .flatMap(Optional::stream)
                .map(moment -> moment - silent)
                .toList();
    }

    private Map<Long, Long> notified(String kind, long subject) {
        return notified.getOrDefault(new Topic(kind, subject), Map.of());
    }
}
