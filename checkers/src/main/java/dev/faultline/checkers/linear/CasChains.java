package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.linear.FastPath.Answer;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.LongArrays;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds and checks the chains of {@link RegisterFastPath}. Each value forms a link, which consists of its writer followed
 * by its readers. A compare-and-set attaches the link of its new value to that of its expected value. This ranks the
 * operations of a chain, and no operation may complete before one of lower rank is invoked.
 */
final class CasChains {
    private static final int NONE = RegisterTransitions.NONE;

    /** The virtual writer of the initial value, which completes before any operation is invoked. */
    private static final int CREATION = -2;

    private final int[] invoked;
    private final int[] completed;
    private final boolean[] ok;
    private final ValueColumns columns;

    /** For each value, the operation that writes it. */
    private final int[] writer;

    /** For each operation, whether it must be linearized. */
    private final boolean[] kept;

    /** For each value, the value with which a compare-and-set replaces it. */
    private final int[] nextLink;

    /**
     * The readers of value v are at the indices {@code firstReader[v]} to {@code firstReader[v + 1] - 1} of
     * {@code readers}.
     */
    private int[] firstReader = {};

    private int[] readers = {};

    CasChains(Operations operations, ValueColumns columns) {
        this.invoked = operations.invoked();
        this.completed = operations.completed();
        this.ok = operations.ok();
        this.columns = columns;
        this.writer = new int[columns.valueCount];
        this.nextLink = new int[columns.valueCount];
        this.kept = new boolean[invoked.length];
        Arrays.fill(writer, NONE);
        Arrays.fill(nextLink, NONE);
        writer[columns.initial] = CREATION;
    }

    /** Records each value's writer. Returns an operation that writes a value for the second time, or -1. */
    int assignWriters() {
        for (int op = 0; op < invoked.length; op++) {
            int value = columns.put[op];
            if (value != NONE) {
                if (writer[value] != NONE) {
                    return op;
                }
                writer[value] = op;
            }
        }
        return -1;
    }

    /** Keeps the completed operations and, transitively, the crashed writes whose values they require. */
    void keepNeeded() {
        IntArrayList open = new IntArrayList();
        for (int op = 0; op < invoked.length; op++) {
            if (ok[op]) {
                kept[op] = true;
                open.add(op);
            }
        }
        while (!open.isEmpty()) {
            int needed = columns.needed[open.popInt()];
            int cause = needed == NONE ? NONE : writer[needed];
            if (cause >= 0 && !kept[cause]) {
                kept[cause] = true;
                open.add(cause);
            }
        }
    }

    Answer decide() {
        indexReaders();
        for (int op = 0; op < invoked.length; op++) {
            int needed = columns.needed[op];
            if (kept[op] && needed != NONE && writer[needed] == NONE) {
                return impossible("it needs a value that no operation writes", op);
            }
            if (kept[op] && needed != NONE && columns.put[op] != NONE) {
                if (nextLink[needed] != NONE) {
                    return impossible(
                            "two operations replace the same value, which was written only" + " once",
                            writer[nextLink[needed]],
                            op);
                }
                nextLink[needed] = columns.put[op];
            }
        }
        return decideChains();
    }

    private void indexReaders() {
        firstReader = new int[columns.valueCount + 1];
        for (int op = 0; op < invoked.length; op++) {
            if (reads(op)) {
                firstReader[columns.needed[op] + 1]++;
            }
        }
        for (int value = 0; value < columns.valueCount; value++) {
            firstReader[value + 1] += firstReader[value];
        }
        readers = new int[firstReader[columns.valueCount]];
        int[] at = firstReader.clone();
        for (int op = 0; op < invoked.length; op++) {
            if (reads(op)) {
                readers[at[columns.needed[op]]++] = op;
            }
        }
    }

    private boolean reads(int op) {
        return kept[op] && columns.needed[op] != NONE && columns.put[op] == NONE;
    }

    private Answer decideChains() {
        int[] heads = new int[columns.valueCount];
        int count = 0;
        int present = 0;
        for (int value = 0; value < columns.valueCount; value++) {
            int by = writer[value];
            if (by == CREATION || (by >= 0 && kept[by])) {
                present++;
                if (by == CREATION || columns.needed[by] == NONE) {
                    heads[count++] = value;
                }
            }
        }
        Zones zones = new Zones(heads, count);
        for (int chain = 0; chain < count; chain++) {
            Answer impossible = zones.walk(chain);
            if (impossible != null) {
                return impossible;
            }
        }
        if (zones.linksWalked < present) {
            return cycle(zones.walked);
        }
        return zones.decide();
    }

    private Answer cycle(boolean[] walked) {
        int value = 0;
        while (walked[value] || writer[value] == NONE || !kept[writer[value]]) {
            value++;
        }
        boolean[] seen = new boolean[columns.valueCount];
        while (!seen[value]) {
            seen[value] = true;
            value = columns.needed[writer[value]];
        }
        IntArrayList round = new IntArrayList();
        int first = value;
        do {
            round.add(writer[value]);
            value = columns.needed[writer[value]];
        } while (value != first);
        return impossible(
                "each of these operations needs the value that the next one writes, so none can be" + " first",
                round.toIntArray());
    }

    /**
     * Reports the conflicting operations. If one of them crashed, it was kept only because others require its value, so
     * all completed operations are reported instead.
     */
    private Answer impossible(String because, int... clash) {
        IntArrayList numbers = new IntArrayList();
        for (int op : clash) {
            if (op != CREATION && !ok[op]) {
                return new Answer.Impossible(completedOnes(), because);
            }
            if (op != CREATION && !numbers.contains(op)) {
                numbers.add(op);
            }
        }
        return new Answer.Impossible(numbers, because);
    }

    private List<Integer> completedOnes() {
        return IntStream.range(0, ok.length).filter(op -> ok[op]).boxed().toList();
    }

    private int invoked(int op) {
        return op == CREATION ? CREATION : invoked[op];
    }

    private int completed(int op) {
        return op == CREATION ? CREATION + 1 : completed[op];
    }

    /** Computes the zone of each chain, between its first completion and its last invocation, and compares zones. */
    private final class Zones {
        private final int[] heads;

        /** For each chain, the operation that completes first, and the one invoked last. */
        private final int[] firstDone;

        private final int[] lastInvoked;
        final boolean[] walked = new boolean[columns.valueCount];
        int linksWalked;

        Zones(int[] heads, int count) {
            this.heads = heads;
            this.firstDone = new int[count];
            this.lastInvoked = new int[count];
        }

        /** Computes the chain's zone. Returns a violation within the chain, or null if there is none. */
        @Nullable
        Answer walk(int chain) {
            int latest = writer[heads[chain]];
            firstDone[chain] = latest;
            lastInvoked[chain] = latest;
            for (int value = heads[chain]; value != NONE; value = nextLink[value]) {
                walked[value] = true;
                linksWalked++;
                int by = writer[value];
                if (completed(by) < invoked(latest)) {
                    return outOfOrder(by, latest);
                }
                take(chain, by);
                latest = lastInvoked[chain];
                for (int i = firstReader[value]; i < firstReader[value + 1]; i++) {
                    int reader = readers[i];
                    if (completed[reader] < invoked(latest)) {
                        return outOfOrder(reader, latest);
                    }
                    take(chain, reader);
                }
                latest = lastInvoked[chain];
            }
            return null;
        }

        private Answer outOfOrder(int completedTooEarly, int invokedTooLate) {
            return impossible(
                    "one completed before the other was invoked, but its value derives from the other's",
                    completedTooEarly,
                    invokedTooLate);
        }

        private void take(int chain, int op) {
            if (completed(op) < completed(firstDone[chain])) {
                firstDone[chain] = op;
            }
            if (invoked(op) > invoked(lastInvoked[chain])) {
                lastInvoked[chain] = op;
            }
        }

        private int f(int chain) {
            return completed(firstDone[chain]);
        }

        private int s(int chain) {
            return invoked(lastInvoked[chain]);
        }

        Answer decide() {
            long[] order = new long[firstDone.length];
            for (int chain = 0; chain < order.length; chain++) {
                order[chain] = (long) Math.min(f(chain), s(chain)) << 32 | chain;
            }
            LongArrays.radixSort(order);
            int forward = NONE;
            for (long place : order) {
                int chain = (int) place;
                if (forward != NONE && f(chain) < s(forward)) {
                    return impossible(
                            "each of two values must have been written before the other",
                            firstDone[forward],
                            lastInvoked[forward],
                            firstDone[chain],
                            lastInvoked[chain]);
                }
                forward = f(chain) < s(chain) ? chain : forward;
            }
            return new Answer.Possible(order(order));
        }

        /** Builds the linearization chain by chain. Reads that give no information are inserted at their invocation. */
        private int[] order(long[] chains) {
            IntArrayList order = new IntArrayList(invoked.length);
            int moment = CREATION;
            int idle = 0;
            for (long place : chains) {
                for (int value = heads[(int) place]; value != NONE; value = nextLink[value]) {
                    int by = writer[value];
                    if (by != CREATION) {
                        moment = Math.max(moment, invoked[by]);
                        idle = addIdle(order, idle, moment);
                        order.add(by);
                    }
                    for (int i = firstReader[value]; i < firstReader[value + 1]; i++) {
                        moment = Math.max(moment, invoked[readers[i]]);
                        idle = addIdle(order, idle, moment);
                        order.add(readers[i]);
                    }
                }
            }
            addIdle(order, idle, Operation.NEVER);
            return order.toIntArray();
        }

        private int addIdle(IntArrayList order, int from, int moment) {
            int op = from;
            for (; op < invoked.length && invoked[op] < moment; op++) {
                if (kept[op] && columns.needed[op] == NONE && columns.put[op] == NONE) {
                    order.add(op);
                }
            }
            return op;
        }
    }
}
