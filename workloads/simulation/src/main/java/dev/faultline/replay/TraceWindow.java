package dev.faultline.replay;

import dev.faultline.checkers.history.Operation;
import java.time.Duration;

/**
 * The interval in which every message is traced, in nanoseconds of the history's clock.
 *
 * @param from the start, inclusive
 * @param to the end, inclusive
 * @param until the end for events and faults: the completion of the last operation that the checker cites, such as a
 *     read that misses a write that was acknowledged long before
 * @param focus the time around which entries are kept if there are too many
 */
record TraceWindow(long from, long to, long until, long focus) {
    /** How long before the offending operation the window starts, if the checker cites no other operation. */
    private static final long BEFORE = Duration.ofSeconds(2).toNanos();
    /** The window starts at most this long before the offending operation. */
    private static final long BEFORE_MAX = Duration.ofSeconds(5).toNanos();
    /** How long before the first cited operation the window starts, to show what led to it. */
    private static final long AHEAD = Duration.ofMillis(500).toNanos();
    /** How long after the offending operation the window ends, because its messages may still be in flight. */
    private static final long AFTER = Duration.ofMillis(50).toNanos();

    static TraceWindow around(Violation violation) {
        Operation culprit = violation.culprit();
        long first = violation.involved().stream()
                .mapToLong(Operation::invokedAt)
                .min()
                .orElse(culprit.invokedAt());
        long from = violation.involved().size() > 1 ? first - AHEAD : culprit.invokedAt() - BEFORE;
        long over = Math.max(culprit.invokedAt(), culprit.completedAt());
        long to = over + AFTER;
        long until = violation.involved().stream()
                .mapToLong(Operation::completedAt)
                .max()
                .orElse(to);
        return new TraceWindow(
                Math.max(0, Math.max(from, culprit.invokedAt() - BEFORE_MAX)), to, Math.max(to, until), over);
    }

    /** The window for a failure that no operation is blamed for. */
    static TraceWindow around(long nanos) {
        return between(nanos - BEFORE, nanos + BEFORE / 2, nanos);
    }

    static TraceWindow between(long from, long to, long focus) {
        return new TraceWindow(from, to, to, focus);
    }

    boolean isWholeRun() {
        return from == Long.MIN_VALUE && to == Long.MAX_VALUE;
    }

    boolean contains(long nanos) {
        return from <= nanos && nanos <= to;
    }

    /**
     * @param over the end of the interval, or {@link Long#MAX_VALUE} if it never ends
     */
    boolean touches(long begun, long over) {
        return begun <= to && over >= from;
    }
}
