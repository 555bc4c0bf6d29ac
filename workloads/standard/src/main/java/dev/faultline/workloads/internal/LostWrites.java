package dev.faultline.workloads.internal;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.internal.ExtendedChecker;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.checkers.verdict.Witness;
import dev.faultline.harness.client.Replicas;
import dev.faultline.harness.client.Replicas.Demand;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds acknowledged writes that no final read shows. Most isolation levels allow a read to be arbitrarily old, so their
 * checkers accept a store that has lost its latest writes, or all of them.
 *
 * <p>A final read shows a write if it returns a list that contains the written element, or the value of any write that
 * may have come later. A missing write is INVALID if final reads are linearizable. Otherwise it is UNKNOWN, unless the
 * write is so recent that ordinary replication lag explains it. The time is O(n log n) in the number of writes.
 *
 * @param writes what an operation writes
 * @param reads what a successful operation has read for those keys that were written; null for an absent key
 */
public record LostWrites(
        Function<Operation, List<Write>> writes, BiFunction<Operation, NavigableSet<Long>, Map<Long, ?>> reads) {

    /** The option {@code final-reads} for workloads that do not compare replicas. Its default is in {@link Replicas#defaults}. */
    public static final Option FINAL_READS = Option.oneOf(
            Replicas.FINAL_READS,
            "the result if the final reads lack an acknowledged write; linearizable: INVALID; otherwise UNKNOWN."
                    + " The default depends on the system's guarantees",
            Demand.ANY.word(),
            Demand.AGREE.word(),
            Demand.LINEARIZABLE.word());

    /** Reads that may be stale need not show a write that is more recent than this. */
    private static final Duration LAG = Duration.ofSeconds(5);

    /** @param value null for a delete */
    public record Write(
            Operation operation, long key, @Nullable Object value) {}

    private record Read(Operation operation, @Nullable Object value) {}

    /** An acknowledged write, and the last of the final reads that all lack it. */
    public record Loss(Operation write, Operation read) {}

    /** A checker that also looks for lost writes. */
    public ExtendedChecker after(Checker checker, Options options) {
        return new ExtendedChecker(
                checker, (history, found) -> judge(found, losses(history), options), history -> Optional.empty());
    }

    private List<Loss> losses(History history) {
        NavigableMap<Long, List<Write>> written = new TreeMap<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.FAIL) {
                for (Write write : writes.apply(operation)) {
                    written.computeIfAbsent(write.key, key -> new ArrayList<>()).add(write);
                }
            }
        }
        List<Operation> changes = written.values().stream()
                .flatMap(List::stream)
                .map(Write::operation)
                .toList();
        Map<Long, List<Read>> seen = new HashMap<>();
        for (Operation read : finalReads(history, changes)) {
            reads.apply(read, written.navigableKeySet())
                    .forEach((key, value) ->
                            seen.computeIfAbsent(key, any -> new ArrayList<>()).add(new Read(read, value)));
        }
        List<Loss> losses = new ArrayList<>();
        written.forEach((key, ofKey) -> {
            if (seen.containsKey(key)) {
                addLosses(ofKey, seen.get(key), losses);
            }
        });
        return losses;
    }

    private static void addLosses(List<Write> writes, List<Read> reads, List<Loss> losses) {
        // For each value, the last position in the history at which a write of it may have taken effect.
        Map<@Nullable Object, Integer> latest = new HashMap<>();
        for (Write write : writes) {
            Operation operation = write.operation;
            latest.merge(write.value, operation.isOk() ? operation.completedRank() : Operation.NEVER, Math::max);
        }
        for (Write write : writes) {
            boolean shown = reads.stream()
                    .anyMatch(read -> read.value instanceof List<?> elements
                            ? elements.contains(write.value)
                            : latest.getOrDefault(read.value, -1) > write.operation.invokedRank());
            if (write.operation.isOk() && !shown) {
                losses.add(new Loss(write.operation, reads.get(reads.size() - 1).operation));
            }
        }
    }

    /**
     * The successful operations that began after the cluster had recovered and after the last of these changes was
     * acknowledged, in the order in which they began. There are none if the run ended early.
     */
    public static List<Operation> finalReads(History history, List<Operation> changes) {
        int recovered = history.size() - 1;
        while (recovered >= 0 && !isRecovery(history.event(recovered))) {
            recovered--;
        }
        int quiet = changes.stream()
                .filter(Operation::isOk)
                .mapToInt(Operation::completedRank)
                .reduce(recovered < 0 ? Operation.NEVER : recovered, Math::max);
        return history.operations().stream()
                .filter(operation -> operation.isOk() && operation.invokedRank() > quiet)
                .toList();
    }

    private static boolean isRecovery(Event event) {
        return !event.process().isClient() && event.function().equals("recover");
    }

    /** What these losses make of a VALID finding, by the option {@code final-reads}. */
    public static Finding judge(Finding found, List<Loss> losses, Options options) {
        if (losses.isEmpty()) {
            return found;
        }
        Loss oldest = losses.stream()
                .min(Comparator.comparingInt(loss -> loss.write.completedRank()))
                .orElseThrow();
        String missing = losses.size() + (losses.size() == 1 ? " acknowledged write is" : " acknowledged writes are")
                + " missing from the final reads";
        if (Demand.of(options) == Demand.LINEARIZABLE) {
            return with(
                    found,
                    Verdict.invalid(Witness.of(
                            missing,
                            List.of("the first is in " + oldest.write.call()),
                            Cited.lost(oldest.write, "was acknowledged and then lost"),
                            Cited.symptom(oldest.read, "a final read that lacks it"))));
        }
        if (losses.stream().anyMatch(loss -> loss.read.invokedAt() - loss.write.completedAt() >= LAG.toNanos())) {
            return with(
                    found,
                    Unknown.Kind.MAY_BE_STALE.because(missing + ", first in " + oldest.write.call()
                            + "; this is data loss unless those reads are stale (if they cannot be, pass --option"
                            + " final-reads=linearizable)"));
        }
        Map<String, Object> details = new LinkedHashMap<>(found.details());
        details.put(
                Finding.NOT_CHECKED,
                List.of("whether writes that are missing from the last " + LAG.toSeconds()
                        + " s are late or lost (--option final-reads=linearizable)"));
        return new Finding(found.checker(), found.verdict(), details);
    }

    private static Finding with(Finding found, Verdict verdict) {
        return new Finding(found.checker(), verdict, found.details());
    }
}
