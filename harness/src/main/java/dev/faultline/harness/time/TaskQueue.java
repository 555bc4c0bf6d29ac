package dev.faultline.harness.time;

import org.jspecify.annotations.Nullable;

/**
 * A priority queue of tasks, ordered by time and then by arrival.
 *
 * <p>A run has millions of tasks, and most pending ones are timeouts of requests that complete in time. In a single
 * heap, every other task would have to sift past them. So only the tasks of the current time slice are in a heap, which
 * stays small. Later tasks wait unsorted in their slice's bucket, as in a timing wheel (Varghese and Lauck, SOSP 1987)
 * or a calendar queue (Brown, CACM 1988). Tasks beyond the wheel's range wait in a second heap. Adding and removing
 * typically take a few steps, however many tasks are pending.
 */
final class TaskQueue {
    /** A slice is 2^23 ns, about 8 ms, so the wheel covers 8.6 s. */
    private static final int SLICE_BITS = 23;

    private static final int SLICES = 1024;

    /** The tasks due by the end of the current slice, including those added after it began. */
    private final TaskHeap near = new TaskHeap();

    /** The buckets of future slices, indexed by slice number modulo their count, and linked by {@link ScheduledTask#next}. */
    private final @Nullable ScheduledTask[] slices = new @Nullable ScheduledTask[SLICES];

    /** The tasks beyond the wheel's range. */
    private final TaskHeap far = new TaskHeap();

    private long present;
    private int inSlices;
    private long arrived;

    boolean isEmpty() {
        return near.isEmpty() && inSlices == 0 && far.isEmpty();
    }

    /** The time of the earliest task. The queue must not be empty. */
    long firstMoment() {
        return first().moment;
    }

    void add(long moment, Runnable action) {
        place(new ScheduledTask(moment, arrived++, action));
    }

    /** Removes the earliest task. The queue must not be empty. */
    Runnable remove() {
        first();
        return near.remove().action;
    }

    private ScheduledTask first() {
        while (near.isEmpty()) {
            if (isEmpty()) {
                throw new IllegalStateException("no task is left");
            }
            advance();
        }
        return near.first();
    }

    private void place(ScheduledTask task) {
        long slice = sliceOf(task);
        if (slice <= present) {
            near.add(task);
        } else if (slice - present < SLICES) {
            int at = (int) (slice % SLICES);
            task.next = slices[at];
            slices[at] = task;
            inSlices++;
        } else {
            far.add(task);
        }
    }

    /** Moves to the next slice or, if the wheel is empty, to the slice of the earliest task. */
    private void advance() {
        present = inSlices > 0 ? present + 1 : sliceOf(far.first());
        int at = (int) (present % SLICES);
        ScheduledTask task = slices[at];
        slices[at] = null;
        while (task != null) {
            ScheduledTask next = task.next;
            task.next = null;
            near.add(task);
            inSlices--;
            task = next;
        }
        while (!far.isEmpty() && sliceOf(far.first()) - present < SLICES) {
            place(far.remove());
        }
    }

    private static long sliceOf(ScheduledTask task) {
        return task.moment >> SLICE_BITS;
    }
}
