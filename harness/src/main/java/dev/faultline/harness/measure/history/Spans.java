package dev.faultline.harness.measure.history;

import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;

/**
 * Narrows a row of spans of time to the stretch in which those lie that touch a given time, by two binary searches. That is right for any
 * row, and the shorter the better the row is in order.
 */
final class Spans {
    /** By place: the latest moment of all up to there, and the earliest of all from there on. */
    private final long[] latest;

    private final long[] earliest;

    Spans(int size, IntToLongFunction begin, IntToLongFunction end) {
        latest = new long[size];
        earliest = new long[size];
        for (int i = 0; i < size; i++) {
            long one = begin.applyAsLong(i);
            long other = end.applyAsLong(i);
            earliest[i] = Math.min(one, other);
            latest[i] = Math.max(Math.max(one, other), i == 0 ? Long.MIN_VALUE : latest[i - 1]);
        }
        for (int i = size - 2; i >= 0; i--) {
            earliest[i] = Math.min(earliest[i], earliest[i + 1]);
        }
    }

    /** All before this place were over before that moment. */
    int from(long nanos) {
        return first(place -> latest[place] >= nanos);
    }

    /** All from this place on began after that moment. */
    int to(long nanos) {
        return first(place -> earliest[place] > nanos);
    }

    private int first(IntPredicate reached) {
        int low = 0;
        int high = latest.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (reached.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
