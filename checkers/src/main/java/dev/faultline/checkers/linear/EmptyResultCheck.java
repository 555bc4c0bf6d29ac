package dev.faultline.checkers.linear;

import dev.faultline.checkers.linear.FastPath.Answer;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import org.jspecify.annotations.Nullable;

/** Checks that each operation that found a container empty has a slot in which no value is certainly present. */
final class EmptyResultCheck {
    private EmptyResultCheck() {}

    /** Returns the first violation, or null. */
    static @Nullable Answer judge(StackQueueIndex contents) {
        if (contents.emptyCount() == 0) {
            return null;
        }
        int end = contents.moments.end();
        int[] change = new int[end + 1];
        for (int value = 0; value < contents.puts.length; value++) {
            if (contents.isPresent(value)) {
                change[contents.from[value]]++;
                change[contents.until[value]]--;
            }
        }
        int[] emptyBefore = new int[end + 1];
        int present = 0;
        for (int slot = 0; slot < end; slot++) {
            present += change[slot];
            emptyBefore[slot + 1] = emptyBefore[slot] + (present == 0 ? 1 : 0);
        }
        for (int i = 0; i < contents.emptyCount(); i++) {
            int op = contents.empties[i];
            int low = contents.moments.invoked()[op];
            int high = contents.moments.completed()[op];
            if (emptyBefore[low] == emptyBefore[high]) {
                return covered(contents, op, low, high);
            }
        }
        return null;
    }

    private static Answer covered(StackQueueIndex contents, int op, int low, int high) {
        IntArrayList near = new IntArrayList();
        for (int value = 0; value < contents.puts.length; value++) {
            if (contents.isPresent(value) && contents.from[value] < high && contents.until[value] > low) {
                near.add(value);
            }
        }
        return new Answer.Impossible(
                new ConflictingOperations(contents)
                        .with(op)
                        .withCover(near, low, high - 1, high)
                        .operations(),
                "the collection was reported empty although it held a value the whole time: "
                        + contents.operations.operation(op));
    }
}
