package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.PriorityQueue;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import org.jspecify.annotations.Nullable;

/**
 * A fast path for priority queues with unique elements (after Lee and Mathur, arXiv 2410.04581). It processes the
 * elements in ascending order. An operation that observed an element needs a slot, between that element's insertion and
 * its poll, in which no smaller element is certainly present. An element is certainly present from the completion of
 * its insertion or first observer to the invocation of its poll or last observer. Waiting for a free slot extends that
 * span, but only over slots that smaller elements already cover, so no backtracking is needed.
 *
 * <p>Covered slots stay covered, so a union-find forest finds the next free slot. The time is nearly linear after
 * sorting.
 */
final class PriorityQueueFastPath implements FastPath {
    private static final StackQueueIndex.Words WORDS = new StackQueueIndex.Words("insert", "poll", "peek");

    @Override
    public String name() {
        return "priority-order";
    }

    @Override
    public String about() {
        return "priority queues in which no number is inserted twice and no poll crashed";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        if (!model.equals(new PriorityQueue())) {
            return new Answer.NotMine("the model is not an initially empty priority queue");
        }
        StackQueueIndex contents = new StackQueueIndex(operations, WORDS);
        if (contents.answer != null) {
            return contents.answer;
        }
        long[] numbers = new long[contents.puts.length];
        IntArrayList values = new IntArrayList();
        for (int value = 0; value < numbers.length; value++) {
            if (contents.puts[value] != StackQueueIndex.NONE) {
                if (!(operations.valueTable().get(value) instanceof Long number)) {
                    return new Answer.NotMine(contents.show(value) + " is not a whole number");
                }
                numbers[value] = number;
                values.add(value);
            }
        }
        int[] sorted = values.toIntArray();
        IntArrays.quickSort(sorted, (a, b) -> Long.compare(numbers[a], numbers[b]));
        Answer wrong = new Scan(contents, sorted).decide();
        if (wrong == null) {
            wrong = EmptyResultCheck.judge(contents);
        }
        return wrong == null ? new Answer.Possible(new int[0]) : wrong;
    }

    private static final class Scan {
        private final StackQueueIndex contents;
        private final int[] sorted;

        /** The union-find parent of each slot: itself if it is free, otherwise a later slot. */
        private final int[] free;

        /** A linked list of the peeks of each value. Indices are stored plus 1, so that 0 ends a list. */
        private final int[] firstPeek;

        private final int[] nextPeek;

        Scan(StackQueueIndex contents, int[] sorted) {
            this.contents = contents;
            this.sorted = sorted;
            this.free = new int[contents.moments.end() + 1];
            for (int slot = 0; slot < free.length; slot++) {
                free[slot] = slot;
            }
            this.firstPeek = new int[contents.puts.length];
            this.nextPeek = new int[contents.peekCount()];
            for (int i = 0; i < nextPeek.length; i++) {
                int value = contents.operations.results()[contents.peeks[i]];
                nextPeek[i] = firstPeek[value];
                firstPeek[value] = i + 1;
            }
        }

        @Nullable
        Answer decide() {
            for (int at = 0; at < sorted.length; at++) {
                int value = sorted[at];
                int take = contents.takes[value];
                if (take != StackQueueIndex.NONE && !fits(value, take)) {
                    return blocked(at, take);
                }
                for (int i = firstPeek[value]; i > 0; i = nextPeek[i - 1]) {
                    if (!fits(value, contents.peeks[i - 1])) {
                        return blocked(at, contents.peeks[i - 1]);
                    }
                }
                cover(contents.from[value], contents.until[value]);
            }
            return null;
        }

        private boolean fits(int value, int op) {
            return firstFree(low(value, op)) < high(value, op);
        }

        private int low(int value, int op) {
            return Math.max(contents.moments.invoked()[op], contents.moments.invoked()[contents.puts[value]]);
        }

        private int high(int value, int op) {
            int take = contents.takes[value];
            int completed = contents.moments.completed()[op];
            return take == StackQueueIndex.NONE
                    ? completed
                    : Math.min(completed, contents.moments.completed()[take]);
        }

        private int firstFree(int slot) {
            int at = slot;
            while (free[at] != at) {
                free[at] = free[free[at]];
                at = free[at];
            }
            return at;
        }

        private void cover(int from, int until) {
            for (int slot = firstFree(Math.min(from, until)); slot < until; slot = firstFree(slot)) {
                free[slot] = slot + 1;
            }
        }

        private Answer blocked(int at, int op) {
            int value = sorted[at];
            int low = low(value, op);
            int high = high(value, op);
            IntArrayList near = new IntArrayList();
            for (int i = 0; i < at; i++) {
                int smaller = sorted[i];
                if (contents.isPresent(smaller) && contents.from[smaller] < high && contents.until[smaller] > low) {
                    near.add(smaller);
                }
            }
            return new Answer.Impossible(
                    new ConflictingOperations(contents)
                            .with(op)
                            .withValue(value, high)
                            .withCover(near, low, high - 1, high)
                            .operations(),
                    contents.show(value) + " was seen although a smaller number was in the queue the whole time: "
                            + contents.operations.operation(op));
        }
    }
}
