package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.HoldsOneValue;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.IntPredicate;

/**
 * Builds small relaxations of a single-value object's history. Each ends at some event and keeps only some completions.
 * The others are <em>forgotten</em>, which treats their operations as crashed. This only removes constraints, so a
 * non-linearizable relaxation proves the whole history non-linearizable.
 *
 * <p>A crashed operation matters only if it writes a value that another operation requires. Among equivalent crashed
 * operations, it suffices to keep as many as there are known completions. The reason is that a linearization need not
 * repeat a state between two completed operations, and equivalent operations lead to the same state, so each gap needs
 * at most one of them. They can also be used in order of invocation, so the earliest are kept.
 *
 * <p>Completions before a window are not forgotten, because a forgotten write could take effect at any later time and
 * would explain every stale read of its value. Those operations are weakened to blind writes instead. Among the writes
 * that completed before any operation of the window began, consider the last to begin. It overwrote all writes that
 * completed before it began, so those are omitted.
 */
final class HistoryRelaxations {
    private static final int NONE = RegisterTransitions.NONE;

    private final List<Operation> operations;

    /** The ranks of each operation's events; {@link Operation#NEVER} for a missing completion. */
    private final int[] invoked;

    private final int[] completed;

    /** Ranks of all completions, ascending. */
    private final int[] completions;

    private final ValueColumns whole;

    /** The values that each operation requires and writes when its completion is forgotten. */
    private final ValueColumns open;

    /** The equivalence class (kind) of each operation when its completion is forgotten. */
    private final int[] alike;

    private final int kinds;

    /**
     * For each value, a linked list with one writer of each kind. {@code otherPutter} has the links; -1 ends a list.
     */
    private final int[] putter;

    private final int[] otherPutter;

    HistoryRelaxations(List<Operation> operations, HoldsOneValue model) {
        this.operations = operations;
        this.invoked = new int[operations.size()];
        this.completed = new int[operations.size()];
        BitSet ranks = new BitSet();
        for (int op = 0; op < invoked.length; op++) {
            Operation operation = operations.get(op);
            invoked[op] = operation.invokedRank();
            completed[op] = operation.completedRank();
            if (completed[op] != Operation.NEVER) {
                ranks.set(completed[op]);
            }
        }
        this.completions = ranks.stream().toArray();
        this.whole = new ValueColumns(operations, model);
        this.open = whole.alsoOf(new Crashed(operations), model);
        this.alike = new int[operations.size()];
        this.putter = new int[open.valueCount];
        this.otherPutter = new int[operations.size()];
        Arrays.fill(putter, NONE);
        this.kinds = numberKinds();
    }

    private int numberKinds() {
        Long2IntOpenHashMap numbers = new Long2IntOpenHashMap();
        for (int op = 0; op < alike.length; op++) {
            int put = open.put[op];
            int fresh = numbers.size();
            int known = numbers.putIfAbsent((long) open.needed[op] << 32 | (put & 0xffffffffL), fresh);
            boolean first = numbers.size() > fresh;
            alike[op] = first ? fresh : known;
            if (first && put != NONE) {
                otherPutter[op] = putter[put];
                putter[put] = op;
            }
        }
        return numbers.size();
    }

    int size() {
        return alike.length;
    }

    /** A range of consecutive completions, given by the ranks of the first and the last. */
    record Window(int from, int to) implements IntPredicate {
        @Override
        public boolean test(int completion) {
            return completion >= from && completion <= to;
        }
    }

    /** Returns a window of up to {@code width} completions on each side of the rank, which stops at {@code end}. */
    Window around(int rank, int width, int end) {
        int at = Arrays.binarySearch(completions, rank);
        int middle = at < 0 ? -1 - at : at;
        int to = Math.min(end, completions[Math.min(completions.length, middle + width) - 1]);
        return new Window(Math.min(to, completions[Math.max(0, middle - width)]), to);
    }

    boolean hasAll(Window window, int end) {
        return window.from == completions[0] && window.to == Math.min(end, completions[completions.length - 1]);
    }

    /** The completions of the window, by rank. */
    int[] completionsIn(Window window) {
        return Arrays.copyOfRange(
                completions,
                Arrays.binarySearch(completions, window.from),
                Arrays.binarySearch(completions, window.to) + 1);
    }

    /** For a non-linearizable window, returns completed operations that conflict regardless of all others. */
    List<Operation> clash(Window window) {
        boolean[] wanted = wanted(window, window.to);
        int overwritten = overwrittenBefore(window);
        List<Operation> clash = new ArrayList<>();
        for (int op = 0; op < alike.length; op++) {
            boolean putEarlier = completed[op] < window.from && whole.put[op] != NONE;
            if (window.test(completed[op]) || (putEarlier && (completed[op] > overwritten || wanted[whole.put[op]]))) {
                clash.add(operations.get(op));
            }
        }
        return clash;
    }

    /** The history up to the window's end: the completions in the window are known, earlier ones weakened, and later ones forgotten. */
    SearchProblem knowing(Window window) {
        SearchProblemBuilder.Column column = new SearchProblemBuilder.Column(1 << 8);
        int overwritten = overwrittenBefore(window);
        int[] kept = kept(window, window.from, window.to);
        for (int op = 0, next = 0; op < alike.length && invoked[op] < window.to; op++) {
            if (next < kept.length && kept[next] == op) {
                next++;
                if (window.test(completed[op])) {
                    column.add(operations.get(op), whole.needed[op], whole.put[op]);
                } else {
                    column.add(Crashed.of(operations.get(op)), open.needed[op], open.put[op]);
                }
            } else if (completed[op] > overwritten && completed[op] < window.from && whole.put[op] != NONE) {
                column.add(operations.get(op), NONE, whole.put[op]);
            }
        }
        return column.prepared(open.valueCount, open.initial);
    }

    /** Returns a rank such that the window can observe no write that completed before it, or -1 if there is none. */
    private int overwrittenBefore(Window window) {
        int first = 0;
        while (!window.test(completed[first])) {
            first++;
        }
        int write = first - 1;
        while (write >= 0 && (completed[write] > invoked[first] || whole.put[write] == NONE)) {
            write--;
        }
        return write < 0 ? -1 : invoked[write];
    }

    /**
     * Returns the relevant operations up to {@code end}, with all but the known completions forgotten.
     *
     * @param known selects completions by rank
     */
    List<Operation> knowing(IntPredicate known, int end) {
        return Arrays.stream(kept(known, 0, end))
                .mapToObj(op -> known.test(completed[op]) ? operations.get(op) : Crashed.of(operations.get(op)))
                .toList();
    }

    /** Selects the relevant operations, omitting those that completed before the rank {@code since}. */
    private int[] kept(IntPredicate known, int since, int end) {
        int count = 0;
        for (int rank : completions) {
            count += rank <= end && known.test(rank) ? 1 : 0;
        }
        boolean[] wanted = wanted(known, end);
        int[] ofKind = new int[kinds];
        int[] kept = new int[alike.length];
        int size = 0;
        for (int op = 0; op < alike.length && invoked[op] < end; op++) {
            boolean complete = completed[op] <= end && known.test(completed[op]);
            boolean useful = completed[op] >= since && open.put[op] != NONE && wanted[open.put[op]];
            if (complete || (useful && ofKind[alike[op]]++ < count)) {
                kept[size++] = op;
            }
        }
        return Arrays.copyOf(kept, size);
    }

    /** Marks the values that known completions require and, transitively, those that their writers require. */
    private boolean[] wanted(IntPredicate known, int end) {
        boolean[] wanted = new boolean[putter.length];
        IntArrayList fresh = new IntArrayList();
        for (int op = 0; op < alike.length && invoked[op] < end; op++) {
            if (completed[op] <= end && known.test(completed[op])) {
                want(whole.needed[op], wanted, fresh);
            }
        }
        while (!fresh.isEmpty()) {
            for (int op = putter[fresh.popInt()]; op != NONE; op = otherPutter[op]) {
                want(open.needed[op], wanted, fresh);
            }
        }
        return wanted;
    }

    private static void want(int value, boolean[] wanted, IntArrayList fresh) {
        if (value != NONE && !wanted[value]) {
            wanted[value] = true;
            fresh.add(value);
        }
    }

    /** A view of the operations with their completions forgotten. */
    private static final class Crashed extends AbstractList<Operation> implements RandomAccess {
        private final List<Operation> operations;

        Crashed(List<Operation> operations) {
            this.operations = operations;
        }

        static Operation of(Operation operation) {
            return operation.isOk() ? operation.crashed() : operation;
        }

        @Override
        public Operation get(int number) {
            return of(operations.get(number));
        }

        @Override
        public int size() {
            return operations.size();
        }
    }
}
