package dev.faultline.checkers.election;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An assignment of tasks to candidates. A history records it as {@code [epoch serial [worker ...]]}.
 *
 * @param epoch the epoch of the leader that made the plan
 * @param serial a number that increases with each plan of that leader
 * @param workers for each task, the candidate that it is assigned to
 */
public record Plan(long epoch, long serial, List<Long> workers) {
    /** The result of a read before any plan was written. It is older than every other plan. */
    public static final Plan NONE = new Plan(Long.MIN_VALUE, 0, List.of());

    static final Comparator<Plan> OLDEST_FIRST =
            Comparator.comparingLong(Plan::epoch).thenComparingLong(Plan::serial);

    public Plan {
        workers = List.copyOf(workers);
    }

    /**
     * Parses a value from a history. Nil is {@link #NONE}.
     *
     * @throws MalformedOperation if the value has the wrong shape
     */
    public static Plan of(@Nullable Object value) {
        if (value == null) {
            return NONE;
        }
        List<?> parts = ElectionValueParser.of(value, 3);
        return new Plan(
                ElectionValueParser.number(parts.get(0)),
                ElectionValueParser.number(parts.get(1)),
                ElectionValueParser.numbers(parts.get(2)));
    }

    /** Returns the value to record in a history. */
    public List<Object> value() {
        return List.of(epoch, serial, workers);
    }

    String name() {
        return equals(NONE) ? "no plan" : "plan " + serial + " of epoch " + epoch;
    }
}
