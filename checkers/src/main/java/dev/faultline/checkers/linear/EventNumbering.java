package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import java.util.Arrays;

/**
 * Numbers invocations and completions in order with small integers, called moments, that can index arrays. The time
 * between moments t and t + 1 is <em>slot</em> t. An operation takes effect in a slot from its invocation, inclusive,
 * to its completion, exclusive. Any number of operations can take effect in one slot, in any order.
 *
 * @param invoked the moment of each operation's invocation
 * @param completed the moment of each operation's completion; {@code end} if it crashed
 * @param end the number of slots, which is greater than every event's moment
 */
record EventNumbering(int[] invoked, int[] completed, int end) {
    /** The events are renumbered if their ranks span more than this many numbers per operation. */
    private static final int SPARSE = 8;

    static EventNumbering of(Operations operations) {
        int[] invoked = operations.invoked();
        int[] completed = operations.completed().clone();
        int last = -1;
        for (int op = 0; op < completed.length; op++) {
            last = Math.max(last, completed[op] == Operation.NEVER ? invoked[op] : completed[op]);
        }
        if (last / SPARSE > completed.length) {
            return renumbered(invoked, completed);
        }
        for (int op = 0; op < completed.length; op++) {
            completed[op] = Math.min(completed[op], last + 1);
        }
        return new EventNumbering(invoked, completed, last + 1);
    }

    private static EventNumbering renumbered(int[] invoked, int[] completed) {
        int count = invoked.length;
        long[] events = new long[2 * count];
        for (int op = 0; op < count; op++) {
            events[2 * op] = (long) invoked[op] << 32 | 2L * op;
            events[2 * op + 1] = (long) completed[op] << 32 | 2L * op + 1;
        }
        Arrays.sort(events);
        int[] begins = new int[count];
        int end = 0;
        for (long event : events) {
            int number = (int) event;
            if ((number & 1) == 0) {
                begins[number / 2] = end++;
            } else if (event >>> 32 == Operation.NEVER) {
                completed[number / 2] = Integer.MAX_VALUE;
            } else {
                completed[number / 2] = end++;
            }
        }
        for (int op = 0; op < count; op++) {
            completed[op] = Math.min(completed[op], end);
        }
        return new EventNumbering(begins, completed, end);
    }
}
