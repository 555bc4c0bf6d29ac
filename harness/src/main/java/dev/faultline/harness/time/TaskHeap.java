package dev.faultline.harness.time;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A binary min-heap of tasks in an array. */
final class TaskHeap {
    private @Nullable ScheduledTask[] tasks = new @Nullable ScheduledTask[64];
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    /** The first task. There must be one. */
    ScheduledTask first() {
        return Objects.requireNonNull(tasks[0], "no task is left");
    }

    void add(ScheduledTask task) {
        if (size == tasks.length) {
            tasks = Arrays.copyOf(tasks, 2 * size);
        }
        int hole = size++;
        while (hole > 0) {
            int parent = (hole - 1) / 2;
            if (!task.isBefore(at(parent))) {
                break;
            }
            tasks[hole] = tasks[parent];
            hole = parent;
        }
        tasks[hole] = task;
    }

    /** Removes the earliest task. The heap must not be empty. */
    ScheduledTask remove() {
        ScheduledTask first = first();
        ScheduledTask last = at(--size);
        tasks[size] = null;
        if (size > 0) {
            sink(last);
        }
        return first;
    }

    private void sink(ScheduledTask task) {
        int hole = 0;
        for (int child = 1; child < size; child = 2 * hole + 1) {
            if (child + 1 < size && at(child + 1).isBefore(at(child))) {
                child++;
            }
            if (task.isBefore(at(child))) {
                break;
            }
            tasks[hole] = tasks[child];
            hole = child;
        }
        tasks[hole] = task;
    }

    private ScheduledTask at(int index) {
        return Objects.requireNonNull(tasks[index]);
    }
}
