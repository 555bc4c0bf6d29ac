package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.Counter;
import dev.faultline.checkers.model.Model;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntHeapPriorityQueue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for counters that are only incremented by one. It sweeps over the events and keeps the count as low as
 * possible. The count rises only when an uncounted increment completes, or when a read of a higher value completes. The
 * count never falls, so a read is legal if the count passes its value between its invocation and its completion. Open
 * increments are counted in order of completion, which is their deadline, and crashed ones last. The time is O(n log
 * n).
 */
final class CounterFastPath implements FastPath {
    @Override
    public String name() {
        return "counter-sweep";
    }

    @Override
    public String about() {
        return "counters that are only incremented by one, and read";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        if (!(model instanceof Counter counter)) {
            return new Answer.NotMine("the model is not a counter");
        }
        long[] reads = new long[operations.size()];
        boolean[] increments = new boolean[operations.size()];
        for (int op = 0; op < reads.length; op++) {
            boolean ok = operations.ok()[op];
            Object value = operations
                    .valueTable()
                    .get(ok ? operations.results()[op] : operations.arguments()[op]);
            String function = operations.functionTable().get(operations.functions()[op]);
            reads[op] = UNREAD;
            if (function.equals("increment") || (function.equals("add") && addsOne(operations, op))) {
                increments[op] = true;
            } else if (!function.equals("read") || (ok && value != null && !(value instanceof Long))) {
                return new Answer.NotMine("it cannot check " + operations.operation(op));
            } else if (ok && value instanceof Long seen) {
                if (seen == UNREAD) {
                    return new Answer.NotMine("it cannot check " + operations.operation(op));
                }
                reads[op] = seen;
            }
        }
        return new Scan(operations, increments, reads, counter.value()).decide();
    }

    private static boolean addsOne(Operations operations, int op) {
        int argument = operations.arguments()[op];
        return Long.valueOf(1).equals(operations.valueTable().get(argument))
                && (!operations.ok()[op] || operations.results()[op] == argument);
    }

    /** Marks an operation that observed no value. */
    private static final long UNREAD = Long.MIN_VALUE;

    private static final class Scan {
        private final Operations operations;
        private final EventNumbering moments;
        private final boolean[] increments;
        private final long[] reads;

        /** For each operation, the count at its invocation. */
        private final long[] countBefore;

        /** For each increment, whether it has been counted. */
        private final boolean[] counted;

        /** The completion moments of open, uncounted increments. {@code completing} maps them to operations. */
        private final IntHeapPriorityQueue open = new IntHeapPriorityQueue();

        private final int[] completing;

        /** How many uncounted increments crashed. */
        private int crashed;

        private long count;

        Scan(Operations operations, boolean[] increments, long[] reads, long initial) {
            this.operations = operations;
            this.moments = EventNumbering.of(operations);
            this.increments = increments;
            this.reads = reads;
            this.count = initial;
            this.countBefore = new long[reads.length];
            this.counted = new boolean[reads.length];
            this.completing = new int[moments.end()];
        }

        Answer decide() {
            int[] events = new int[moments.end()];
            for (int op = 0; op < reads.length; op++) {
                events[moments.invoked()[op]] = op + 1;
                if (moments.completed()[op] < moments.end()) {
                    events[moments.completed()[op]] = -op - 1;
                    completing[moments.completed()[op]] = op;
                }
            }
            for (int event : events) {
                if (event > 0) {
                    invoke(event - 1);
                } else if (event < 0) {
                    Answer wrong = complete(-event - 1);
                    if (wrong != null) {
                        return wrong;
                    }
                }
            }
            return new Answer.Possible(new int[0]);
        }

        private void invoke(int op) {
            countBefore[op] = count;
            if (increments[op] && moments.completed()[op] < moments.end()) {
                open.enqueue(moments.completed()[op]);
            } else if (increments[op]) {
                crashed++;
            }
        }

        private @Nullable Answer complete(int op) {
            if (increments[op]) {
                if (!counted[op]) {
                    counted[op] = true;
                    open.dequeueInt();
                    count++;
                }
                return null;
            }
            long seen = reads[op];
            if (seen == UNREAD) {
                return null;
            }
            if (seen < countBefore[op]) {
                return new Answer.Impossible(
                        before(op), operations.operation(op) + ", but the counter was at least " + countBefore[op]);
            }
            while (count < seen && !open.isEmpty()) {
                counted[completing[open.dequeueInt()]] = true;
                count++;
            }
            while (count < seen && crashed > 0) {
                crashed--;
                count++;
            }
            return count < seen
                    ? new Answer.Impossible(
                            List.of(op), operations.operation(op) + ", but the counter was at most " + count)
                    : null;
        }

        /** Returns the read and all operations that completed before it was invoked. */
        private List<Integer> before(int read) {
            IntArrayList clash = new IntArrayList();
            for (int op = 0; op < reads.length; op++) {
                if (op == read || moments.completed()[op] < moments.invoked()[read]) {
                    clash.add(op);
                }
            }
            return clash;
        }
    }
}
