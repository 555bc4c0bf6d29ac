package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Stack;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for stacks with unique values (after Lee and Mathur, arXiv 2410.04581). A value that was never popped
 * counts as popped after the end. A value is certainly on the stack from the completion of its push to the invocation
 * of its pop. The <em>layers</em> of a slot are the values that are certainly present in it, and a slot without layers
 * is <em>clear</em>.
 *
 * <ul>
 *   <li>A value that is a layer of no slot can be pushed and popped at a single moment, so it is ignored.
 *   <li>The stack can be assumed empty in a clear slot, because any value on it could be popped earlier or pushed
 *       later. So an operation that finds the stack empty needs a clear slot, and clear slots split the history into
 *       independent parts.
 *   <li>In each part, one value stays at the bottom throughout, so its push and pop must overlap the clear slots on
 *       either side. Any such value can be chosen, because the bottom blocks no other operation. The algorithm
 *       eliminates it, which clears the slots in which it was the only layer.
 *   <li>If values remain but none can be eliminated, none can be the bottom, and the history is not linearizable.
 * </ul>
 *
 * <p>A value is thus eliminated once its push and its pop each overlap a clear slot. The time is O(n log n).
 */
final class StackFastPath implements FastPath {
    private static final StackQueueIndex.Words WORDS = new StackQueueIndex.Words("push", "pop", "peek");

    @Override
    public String name() {
        return "stack-layers";
    }

    @Override
    public String about() {
        return "stacks on which no value is pushed twice and no pop crashed";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        if (!model.equals(new Stack())) {
            return new Answer.NotMine("the model is not an initially empty stack");
        }
        StackQueueIndex contents = new StackQueueIndex(operations, WORDS);
        if (contents.answer != null) {
            return contents.answer;
        }
        if (contents.peekCount() > 0) {
            return new Answer.NotMine("there is a peek: " + operations.operation(contents.peeks[0]));
        }
        Answer wrong = new Unwinding(contents).decide();
        if (wrong == null) {
            wrong = EmptyResultCheck.judge(contents);
        }
        return wrong == null ? new Answer.Possible(new int[0]) : wrong;
    }

    /** Eliminates bottom values until none is left. */
    private static final class Unwinding {
        private final StackQueueIndex contents;
        private final int end;

        /** For each value, how many of its operations overlap no clear slot yet; 0 once it is eliminated. */
        private final byte[] waiting;

        Unwinding(StackQueueIndex contents) {
            this.contents = contents;
            this.end = contents.moments.end();
            this.waiting = new byte[contents.puts.length];
        }

        @Nullable
        Answer decide() {
            for (int value = 0; value < waiting.length; value++) {
                waiting[value] = (byte) (contents.isPresent(value) ? 2 : 0);
            }
            int[] layers = layers();
            int[] clearBefore = new int[end + 1];
            for (int slot = 0; slot < end; slot++) {
                clearBefore[slot + 1] = clearBefore[slot] + (layers[slot] == 0 ? 1 : 0);
            }
            IntArrayList stabbed = new IntArrayList();
            for (int value = 0; value < waiting.length; value++) {
                if (waiting[value] > 0) {
                    waiting[value] -= (byte) (meetsClear(clearBefore, contents.puts[value]) ? 1 : 0);
                    waiting[value] -= (byte)
                            (contents.takes[value] == StackQueueIndex.NONE
                                            || meetsClear(clearBefore, contents.takes[value])
                                    ? 1
                                    : 0);
                    if (waiting[value] > 0) {
                        stabbed.add(value);
                    }
                }
            }
            return stabbed.isEmpty() ? null : unwind(stabbed, clearBefore);
        }

        private boolean meetsClear(int[] clearBefore, int op) {
            return clearBefore[contents.moments.invoked()[op]]
                    < clearBefore[contents.moments.completed()[op]];
        }

        private int[] layers() {
            int[] layers = new int[end + 1];
            for (int value = 0; value < waiting.length; value++) {
                if (waiting[value] > 0) {
                    layers[contents.from[value]]++;
                    layers[contents.until[value]]--;
                }
            }
            for (int slot = 1; slot <= end; slot++) {
                layers[slot] += layers[slot - 1];
            }
            return layers;
        }

        /** Eliminates the remaining values, processing each slot as it becomes clear. */
        private @Nullable Answer unwind(IntArrayList left, int[] clearBefore) {
            int[] layers = layers();
            for (int slot = 0; slot < end; slot++) {
                if (clearBefore[slot] < clearBefore[slot + 1]) {
                    layers[slot] = CountSegmentTree.DONE;
                }
            }
            CountSegmentTree tree = new CountSegmentTree(layers, end);
            Waiting queue = new Waiting(contents, left, clearBefore);
            int out = 0;
            for (int slot = tree.takeClear(); slot >= 0; slot = tree.takeClear()) {
                for (int value = queue.takeOpenIn(slot); value >= 0; value = queue.takeOpenIn(slot)) {
                    waiting[value]--;
                    if (waiting[value] == 0) {
                        out++;
                        tree.lower(contents.from[value], contents.until[value]);
                    }
                }
            }
            return out == left.size() ? null : stuck(left);
        }

        /** Reports the remaining values of the first part between two clear slots. */
        private Answer stuck(IntArrayList left) {
            int[] layers = layers();
            int first = 0;
            while (layers[first] == 0) {
                first++;
            }
            int last = first;
            while (last < end && layers[last] > 0) {
                last++;
            }
            ConflictingOperations clash = new ConflictingOperations(contents);
            StringBuilder names = new StringBuilder();
            for (int value : left.toIntArray()) {
                if (waiting[value] > 0 && contents.from[value] >= first && contents.until[value] <= last) {
                    clash.withValue(value, end);
                    names.append(names.isEmpty() ? "" : ", ").append(contents.show(value));
                }
            }
            return new Answer.Impossible(
                    clash.operations(), "none of these values was below all the others on the stack: " + names);
        }
    }

    /** Indexes the pushes and pops that overlap no clear slot yet, to find those that are open in a given slot. */
    private static final class Waiting {
        private final int[] value;
        private final int[] invoked;

        /** A tournament tree for the latest completion, whose leaves are the operations in order of invocation. */
        private final int[] completed;

        private final int leaves;

        Waiting(StackQueueIndex contents, IntArrayList values, int[] clearBefore) {
            EventNumbering moments = contents.moments;
            int[] valueByMoment = new int[moments.end()];
            int[] completedByMoment = new int[moments.end()];
            int count = 0;
            for (int v : values.toIntArray()) {
                for (int op : new int[] {contents.puts[v], contents.takes[v]}) {
                    if (op != StackQueueIndex.NONE
                            && clearBefore[moments.invoked()[op]] == clearBefore[moments.completed()[op]]) {
                        valueByMoment[moments.invoked()[op]] = v;
                        completedByMoment[moments.invoked()[op]] = moments.completed()[op];
                        count++;
                    }
                }
            }
            this.leaves = Integer.highestOneBit(Math.max(1, 2 * count - 1));
            this.value = new int[count];
            this.invoked = new int[count];
            this.completed = new int[2 * leaves];
            int at = 0;
            for (int moment = 0; moment < completedByMoment.length; moment++) {
                if (completedByMoment[moment] > 0) {
                    value[at] = valueByMoment[moment];
                    invoked[at] = moment;
                    completed[leaves + at++] = completedByMoment[moment];
                }
            }
            for (int node = leaves - 1; node > 0; node--) {
                completed[node] = Math.max(completed[2 * node], completed[2 * node + 1]);
            }
        }

        /** Removes an operation that is open in the slot and returns its value, or -1 if there is none. */
        int takeOpenIn(int slot) {
            if (completed[1] <= slot) {
                return -1;
            }
            int node = 1;
            while (node < leaves) {
                node = completed[2 * node] > slot ? 2 * node : 2 * node + 1;
            }
            int found = node - leaves;
            if (invoked[found] > slot) {
                return -1;
            }
            completed[node] = 0;
            for (node /= 2; node > 0; node /= 2) {
                completed[node] = Math.max(completed[2 * node], completed[2 * node + 1]);
            }
            return value[found];
        }
    }
}
