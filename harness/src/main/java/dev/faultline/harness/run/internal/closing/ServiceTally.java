package dev.faultline.harness.run.internal.closing;

import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.measure.history.Reply;
import dev.faultline.harness.store.internal.LoadRecord.Kind;
import dev.faultline.harness.store.internal.LoadRecord.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares how each kind of operation is served after the last heal with how it was served before the first fault. */
public final class ServiceTally {
    private static final Pattern WRITES = Pattern.compile(":?(w|append)");

    private final Set<String> answers;
    private final long recoveryNanos;
    private final Map<String, KindTally> kinds = new TreeMap<>();
    private long lastHeal = Long.MAX_VALUE;
    private boolean closing;
    private long servedBefore;
    private long latencyNanosBefore;

    /**
     * @param answers the errors that count as answers
     * @param recoveryTime how long after the last heal a kind may stay unserved
     */
    public ServiceTally(Set<String> answers, Duration recoveryTime) {
        this.answers = answers;
        this.recoveryNanos = recoveryTime.toNanos();
    }

    /** The function, except that transactions that write are a kind of their own. */
    public static String kind(Operation operation) {
        boolean writes = operation.argument() instanceof List<?> steps
                && steps.stream()
                        .anyMatch(step -> step instanceof List<?> parts
                                && !parts.isEmpty()
                                && WRITES.matcher(String.valueOf(parts.get(0))).matches());
        return writes ? "writing " + operation.function() : operation.function();
    }

    /**
     * Counts a completed operation. Operations must come in the order of their invocation, since timeouts would
     * otherwise gather at the end.
     *
     * @param firstFault when the first fault began
     * @param healedAt since when no fault is active; the largest time while one is
     */
    public void add(Operation operation, long firstFault, long healedAt) {
        healedAt(healedAt);
        KindTally kind = kinds.computeIfAbsent(kind(operation), any -> new KindTally());
        boolean served = Reply.to(operation, answers).serves();
        // A kind that was first served after the first fault began must not stop for good either.
        if (operation.completedAt() < firstFault || !kind.wasServed()) {
            kind.addBefore(served);
            servedBefore += served ? 1 : 0;
            latencyNanosBefore += served ? operation.completedAt() - operation.invokedAt() : 0;
        }
        if (operation.invokedAt() >= healedAt && kind.wasServed()) {
            boolean overdue = operation.invokedAt() - healedAt > recoveryNanos;
            kind.addAfter(served, String.valueOf(operation.error()), overdue, closing);
        }
    }

    void healedAt(long nanos) {
        if (nanos != lastHeal) {
            lastHeal = nanos;
            kinds.values().forEach(KindTally::healed);
        }
    }

    void beginClosingLoad() {
        closing = true;
    }

    /** The mean latency of the operations that were served before the first fault, in seconds. */
    double usualLatency() {
        return (double) latencyNanosBefore / 1e9 / (double) Math.max(1, servedBefore);
    }

    /**
     * The kinds that more load could still show to be served.
     *
     * @param patient whether to wait for kinds against which nothing speaks but that they were rarely sent
     */
    List<String> awaited(boolean patient) {
        return isLate()
                ? List.of()
                : served().filter(kind -> patient
                                ? !kind.getValue().isShown()
                                : kind.getValue().state() == State.NOT_SERVED)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** Whether a kind has stayed unserved for longer than the system may take to recover. */
    boolean isLate() {
        return kinds.values().stream().anyMatch(KindTally::isLate);
    }

    /** Every kind that was served at some time. */
    List<Kind> kinds() {
        return served().map(kind -> kind.getValue().record(kind.getKey())).toList();
    }

    /** The kinds that stayed clearly below half their earlier share for longer than the recovery time, and to the end. */
    public List<Kind> lostForGood() {
        return served().filter(
                        kind -> kind.getValue().isLate() && kind.getValue().isFarBehind())
                .map(kind -> kind.getValue().record(kind.getKey()))
                .toList();
    }

    private Stream<Map.Entry<String, KindTally>> served() {
        return kinds.entrySet().stream().filter(kind -> kind.getValue().wasServed());
    }
}
