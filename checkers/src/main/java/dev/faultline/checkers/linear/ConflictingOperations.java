package dev.faultline.checkers.linear;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.util.List;
import java.util.TreeSet;

/** Collects the conflicting operations that prove a stack or queue history non-linearizable. */
final class ConflictingOperations {
    private final StackQueueIndex contents;
    private final TreeSet<Integer> operations = new TreeSet<>();

    ConflictingOperations(StackQueueIndex contents) {
        this.contents = contents;
    }

    /** Adds the operation, unless it is absent or crashed. */
    ConflictingOperations with(int op) {
        if (op != StackQueueIndex.NONE && contents.operations.ok()[op]) {
            operations.add(op);
        }
        return this;
    }

    /**
     * Adds the operations that bound when the value was in the container. If no completed removal returned the value,
     * these include all other removals, because one whose result is forgotten could have removed it. If some removals
     * crashed, they also include the insertions of the other unremoved values, which compete for those removals.
     *
     * @param before removals invoked from this moment on are omitted
     */
    ConflictingOperations withValue(int value, int before) {
        with(contents.puts[value]);
        with(contents.takes[value]);
        for (int i = 0; i < contents.peekCount(); i++) {
            if (contents.operations.results()[contents.peeks[i]] == value) {
                with(contents.peeks[i]);
            }
        }
        if (!contents.isKnownTaken(value)) {
            withRivals();
            for (int take : contents.takes) {
                if (take != StackQueueIndex.NONE && contents.moments.invoked()[take] < before) {
                    with(take);
                }
            }
            for (int i = 0; i < contents.emptyCount(); i++) {
                if (contents.moments.invoked()[contents.empties[i]] < before) {
                    with(contents.empties[i]);
                }
            }
        }
        return this;
    }

    private void withRivals() {
        for (int value = 0; contents.hasCrashedTakes() && value < contents.puts.length; value++) {
            if (!contents.isKnownTaken(value)) {
                with(contents.puts[value]);
            }
        }
    }

    /** Greedily adds values whose presence together covers all slots from {@code low} to {@code high}. */
    ConflictingOperations withCover(IntArrayList values, int low, int high, int before) {
        int[] sorted = values.toIntArray();
        IntArrays.quickSort(sorted, (a, b) -> Integer.compare(contents.from[a], contents.from[b]));
        int reached = low;
        int i = 0;
        while (reached <= high) {
            int farthest = StackQueueIndex.NONE;
            while (i < sorted.length && contents.from[sorted[i]] <= reached) {
                if (farthest == StackQueueIndex.NONE || contents.until[sorted[i]] > contents.until[farthest]) {
                    farthest = sorted[i];
                }
                i++;
            }
            if (farthest == StackQueueIndex.NONE || contents.until[farthest] <= reached) {
                throw new IllegalStateException("slot " + reached + " is not covered");
            }
            withValue(farthest, before);
            reached = contents.until[farthest];
        }
        return this;
    }

    List<Integer> operations() {
        return List.copyOf(operations);
    }
}
