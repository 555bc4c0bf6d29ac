package dev.faultline.checkers.linear;

import java.util.Arrays;

/**
 * The current configuration of a search, which moves forward and backward over the events. It tracks the open and
 * linearized operations, the invoked and used unbounded operations, and the order built so far.
 */
final class SearchCursor {
    static final int DONE = -1;

    /** Flags an entry of the order as an overwritten write, which belongs just before the preceding blind write. */
    static final int BURIED = 1 << 30;

    private final SearchProblem problem;
    final int words;

    /** For each slot, its open bounded operation. */
    final int[] openOp;

    /** Bit sets of the occupied slots, and of those whose operation is linearized. */
    final long[] open;

    final long[] linearized;

    /** The slots of read-only operations. */
    final long[] idle;

    /** The slots of blind writes. */
    final long[] blind;

    /** The slots of unlinearized blind writes that were open when another took effect, and so may be overwritten. */
    final long[] free;

    /** For each class of unbounded operations, the number invoked so far. */
    final int[] invoked;

    /** For each counted class, the number of operations used; see {@link LinearizationSearch}. */
    final int[] used;

    private final boolean[] counted;

    /** For each value, the number of unlinearized operations in the whole history that require or write it. */
    final int[] boundedNeeds;

    final int[] unboundedNeeds;
    final int[] puts;

    int position;
    int state;

    /** The order so far: a bounded operation, perhaps {@link #BURIED}, or -1 minus the class of an unbounded one. */
    int[] order = new int[64];

    /** For each entry of the order, the event position at which it was linearized. */
    int[] orderPositions = new int[64];

    int ordered;

    SearchCursor(SearchProblem problem, boolean[] counted) {
        this.problem = problem;
        this.counted = counted;
        this.words = Math.max(1, (problem.slots + 63) / 64);
        this.openOp = new int[problem.slots];
        this.open = new long[words];
        this.linearized = new long[words];
        this.idle = new long[words];
        this.blind = new long[words];
        this.free = new long[words];
        this.invoked = new int[problem.kindOfClass.length];
        this.used = new int[problem.kindOfClass.length];
        this.boundedNeeds = new int[problem.valueCount];
        this.unboundedNeeds = new int[problem.valueCount];
        this.puts = new int[problem.valueCount];
        this.state = problem.transitions.initialState();
        countValues();
    }

    private void countValues() {
        RegisterTransitions values = problem.values;
        if (values == null) {
            return;
        }
        for (int op = 0; op < problem.kindOf.length; op++) {
            count(values, problem.kindOf[op], problem.slotOf[op] != SearchProblem.UNBOUNDED, 1);
        }
    }

    private void count(RegisterTransitions values, int kind, boolean bounded, int change) {
        int needed = values.neededByKind()[kind];
        if (needed >= 0) {
            (bounded ? boundedNeeds : unboundedNeeds)[needed] += change;
        }
        int put = values.putByKind()[kind];
        if (put >= 0) {
            puts[put] += change;
        }
    }

    /**
     * Advances to the next end of an unlinearized operation, and linearizes legal read-only operations on the way.
     *
     * @return that operation, or {@link #DONE} after the last event
     */
    int advance() {
        int[] events = problem.events;
        while (position < events.length) {
            int op = events[position] >> 1;
            int slot = problem.slotOf[op];
            if ((events[position] & 1) == 0) {
                begin(op, slot);
            } else if (isLinearized(slot)) {
                clear(linearized, slot);
                vacate(slot);
            } else {
                takeIdle();
                if (!isLinearized(slot)) {
                    return op;
                }
                continue;
            }
            position++;
        }
        return DONE;
    }

    private void begin(int op, int slot) {
        if (slot == SearchProblem.UNBOUNDED) {
            invoked[problem.classOf[problem.kindOf[op]]]++;
        } else {
            occupy(slot, op);
        }
    }

    private void occupy(int slot, int op) {
        openOp[slot] = op;
        set(open, slot);
        if (problem.idle[problem.kindOf[op]]) {
            set(idle, slot);
        } else if (problem.isBlind(problem.kindOf[op])) {
            set(blind, slot);
        }
    }

    private void vacate(int slot) {
        clear(open, slot);
        clear(idle, slot);
        clear(blind, slot);
    }

    /** Linearizes every open read-only operation that is legal now, which never rules out a solution. */
    private void takeIdle() {
        for (int w = 0; w < words; w++) {
            for (long rest = idle[w] & ~linearized[w]; rest != 0; rest &= rest - 1) {
                int op = openOp[w * 64 + Long.numberOfTrailingZeros(rest)];
                int kind = problem.kindOf[op];
                if (problem.transitions.step(state, kind) != Transitions.ILLEGAL) {
                    linearize(op);
                }
            }
        }
    }

    /** Marks the other open blind writes as free, because the one that just took effect may have overwritten them. */
    void overwrite() {
        for (int w = 0; w < words; w++) {
            free[w] |= blind[w] & ~linearized[w];
        }
    }

    /** Whether a blind write would now make another one free. */
    boolean wouldFree() {
        for (int w = 0; w < words; w++) {
            if ((blind[w] & ~linearized[w] & ~free[w]) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Linearizes a free write as overwritten, so that it belongs before an existing entry of the order. */
    void bury(int op) {
        linearize(op);
        order[ordered - 1] |= BURIED;
    }

    /** Puts a bounded operation next in the order, without changing the state. */
    void linearize(int op) {
        set(linearized, problem.slotOf[op]);
        clear(free, problem.slotOf[op]);
        append(op);
        if (problem.values != null) {
            count(problem.values, problem.kindOf[op], true, -1);
        }
    }

    /** Puts the earliest unused operation of a class next in the order, without changing the state. */
    void useClass(int classNumber) {
        append(-1 - classNumber);
        if (counted[classNumber]) {
            recount(classNumber, 1);
        }
    }

    private void recount(int classNumber, int change) {
        used[classNumber] += change;
        if (problem.values != null) {
            count(problem.values, problem.kindOfClass[classNumber], false, -change);
        }
    }

    private void append(int entry) {
        if (ordered == order.length) {
            order = Arrays.copyOf(order, 2 * ordered);
            orderPositions = Arrays.copyOf(orderPositions, 2 * ordered);
        }
        order[ordered] = entry;
        orderPositions[ordered++] = position;
    }

    /** Backtracks to the given position and length of the order. The caller restores the state and the masks. */
    void retreat(int toPosition, int toOrdered) {
        while (position > toPosition) {
            position--;
            int op = problem.events[position] >> 1;
            int slot = problem.slotOf[op];
            if (slot == SearchProblem.UNBOUNDED) {
                invoked[problem.classOf[problem.kindOf[op]]]--;
            } else if ((problem.events[position] & 1) == 1) {
                occupy(slot, op);
            } else {
                vacate(slot);
            }
        }
        while (ordered > toOrdered) {
            int entry = order[--ordered];
            if (entry >= 0 && problem.values != null) {
                count(problem.values, problem.kindOf[entry & ~BURIED], true, 1);
            } else if (entry < 0 && counted[-1 - entry]) {
                recount(-1 - entry, -1);
            }
        }
    }

    boolean isFree(int slot) {
        return (free[slot >> 6] >>> slot & 1) != 0;
    }

    boolean isLinearized(int slot) {
        return (linearized[slot >> 6] >>> slot & 1) != 0;
    }

    private static void set(long[] bits, int slot) {
        bits[slot >> 6] |= 1L << slot;
    }

    private static void clear(long[] bits, int slot) {
        bits[slot >> 6] &= ~(1L << slot);
    }
}
