package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A history of one object, ready to be searched: operations are numbers, and events are walked in order.
 *
 * <p>An operation that must happen by a known event is <em>bounded</em> and has a slot while it is open. Every other one
 * is <em>unbounded</em> (it crashed) and belongs to the class of its kind.
 */
final class SearchProblem {
    /** The slot number of an unbounded operation. */
    static final int UNBOUNDED = -1;

    final List<Operation> operations;
    final Transitions transitions;

    /** The kind of each operation. Operations of one kind have the same transitions. */
    final int[] kindOf;

    /** For each kind, whether it is read-only. */
    final boolean[] idle;

    /** For each operation, its slot, or {@link #UNBOUNDED}. */
    final int[] slotOf;

    /** For each operation, the position of the event that bounds it. */
    final int[] endOf;

    /** For each kind, its class of unbounded operations, or -1. */
    final int[] classOf;

    final int[] kindOfClass;

    /** Operation number times two, plus one where the event is the end of a bounded operation. */
    final int[] events;

    /** For each event, its rank in the history. */
    final int[] ranks;

    final int slots;

    /** The number of operations of each kind. A kind with only one needs no symmetry check. */
    final int[] kindCounts;

    /** Present when the model holds one value. */
    final @Nullable RegisterTransitions values;

    final int valueCount;

    SearchProblem(
            List<Operation> operations,
            Transitions transitions,
            int[] kindOf,
            boolean[] idle,
            int[] ends,
            int valueCount) {
        this.operations = operations;
        this.transitions = transitions;
        this.kindOf = kindOf;
        this.idle = idle;
        this.values = transitions instanceof RegisterTransitions v ? v : null;
        this.valueCount = valueCount;
        long[] order = order(operations, ends);
        this.events = new int[order.length];
        this.ranks = new int[order.length];
        for (int i = 0; i < order.length; i++) {
            events[i] = (int) order[i];
            ranks[i] = (int) (order[i] >>> 32);
        }
        this.slotOf = new int[operations.size()];
        this.endOf = new int[operations.size()];
        this.slots = assignSlots(ends);
        this.kindCounts = new int[idle.length];
        for (int kind : kindOf) {
            kindCounts[kind]++;
        }
        this.classOf = new int[idle.length];
        this.kindOfClass = classes();
    }

    /** Whether this kind is a blind write: one that sets a value regardless of the current state. */
    boolean isBlind(int kind) {
        return values != null
                && values.neededByKind()[kind] == RegisterTransitions.NONE
                && values.putByKind()[kind] != RegisterTransitions.NONE;
    }

    /** Sorts the events by rank. An operation bounded by another ends at the same rank; their order is irrelevant. */
    private static long[] order(List<Operation> operations, int[] ends) {
        long[] order = new long[2 * operations.size()];
        int count = 0;
        for (int op = 0; op < operations.size(); op++) {
            order[count++] = (long) operations.get(op).invokedRank() << 32 | op * 2L;
            if (ends[op] != Operation.NEVER) {
                order[count++] = (long) ends[op] << 32 | op * 2L + 1;
            }
        }
        order = Arrays.copyOf(order, count);
        Arrays.sort(order);
        return order;
    }

    private int assignSlots(int[] ends) {
        int[] free = new int[operations.size()];
        int freeCount = 0;
        int used = 0;
        for (int i = 0; i < events.length; i++) {
            int op = events[i] >> 1;
            if ((events[i] & 1) == 1) {
                endOf[op] = i;
                free[freeCount++] = slotOf[op];
            } else if (ends[op] == Operation.NEVER) {
                slotOf[op] = UNBOUNDED;
                endOf[op] = Integer.MAX_VALUE;
            } else {
                slotOf[op] = freeCount > 0 ? free[--freeCount] : used++;
            }
        }
        return used;
    }

    private int[] classes() {
        Arrays.fill(classOf, -1);
        int[] kinds = new int[idle.length];
        int count = 0;
        for (int op = 0; op < slotOf.length; op++) {
            int kind = kindOf[op];
            if (slotOf[op] == UNBOUNDED && classOf[kind] < 0) {
                kinds[count] = kind;
                classOf[kind] = count++;
            }
        }
        return Arrays.copyOf(kinds, count);
    }
}
