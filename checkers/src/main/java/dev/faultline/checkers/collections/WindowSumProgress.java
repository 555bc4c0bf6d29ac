package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Witness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tracks how far into the logs the reported sums advanced over time, regardless of their totals. */
final class WindowSumProgress {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private record Answer(Operation read, List<Long> reach, long lagMillis) {
        long of(long key) {
            return LogWindowTotals.ofKey(reach, key);
        }
    }

    private final List<Answer> answers = new ArrayList<>();

    /** The acknowledged sends, by key and offset. */
    private final Map<Long, NavigableMap<Long, Operation>> sends = new HashMap<>();

    void acknowledged(Operation send, long key, long offset) {
        sends.computeIfAbsent(key, any -> new TreeMap<>()).put(offset, send);
    }

    /** Adds a result. Callers must add results in invocation order. */
    void shown(ReportedWindowSums sums) {
        answers.add(new Answer(sums.read(), sums.reach(), sums.lagMillis()));
    }

    int answers() {
        return answers.size();
    }

    long lagMillisMax() {
        return answers.stream().mapToLong(Answer::lagMillis).reduce(0, Math::max);
    }

    boolean hasCaughtUp() {
        return answers.stream().anyMatch(answer -> nextToCount(answer).findAny().isEmpty());
    }

    /** The number of results that omit an event which was acknowledged longer ago than their reported lag. */
    long understated() {
        return answers.stream()
                .filter(answer -> answer.lagMillis >= 0)
                .filter(answer -> nextToCount(answer)
                        .anyMatch(send ->
                                (answer.read.invokedAt() - send.completedAt()) / NANOS_PER_MILLI > answer.lagMillis))
                .count();
    }

    private Stream<Operation> nextToCount(Answer answer) {
        return sends.entrySet().stream()
                .map(log -> log.getValue().ceilingEntry(answer.of(log.getKey())))
                .filter(Objects::nonNull)
                .map(Map.Entry::getValue);
    }

    /** Finds the first result with a lower offset than one that completed before it began. */
    Optional<Witness> regression(Set<Long> ignoredKeys) {
        List<Answer> byEnd = answers.stream()
                .sorted(Comparator.comparingInt(answer -> answer.read.completedRank()))
                .toList();
        Map<Integer, Answer> furthest = new TreeMap<>();
        int ended = 0;
        for (Answer answer : answers) {
            while (byEnd.get(ended).read.completedRank() < answer.read.invokedRank()) {
                Answer next = byEnd.get(ended++);
                IntStream.range(0, next.reach.size())
                        .filter(key -> !ignoredKeys.contains((long) key))
                        .forEach(key ->
                                furthest.merge(key, next, (one, other) -> one.of(key) > other.of(key) ? one : other));
            }
            for (var ofKey : furthest.entrySet()) {
                Answer earlier = ofKey.getValue();
                if (earlier.of(ofKey.getKey()) > answer.of(ofKey.getKey())) {
                    return Optional.of(Witness.of(
                            "the sums moved backwards from offsets " + Edn.print(earlier.reach) + " to "
                                    + Edn.print(answer.reach),
                            List.of(
                                    ExplanationFormat.who(earlier.read) + " read the sums of key " + ofKey.getKey()
                                            + " below offset " + earlier.of(ofKey.getKey())
                                            + ExplanationFormat.at(" at ", earlier.read.completedAt()),
                                    "but " + ExplanationFormat.who(answer.read) + " began a read after that"
                                            + ExplanationFormat.at(", at ", answer.read.invokedAt())
                                            + ", and got only the sums below offset " + answer.of(ofKey.getKey())),
                            Cited.context(earlier.read, "reached a higher offset"),
                            Cited.culprit(answer.read, "moved backwards")));
                }
            }
        }
        return Optional.empty();
    }
}
