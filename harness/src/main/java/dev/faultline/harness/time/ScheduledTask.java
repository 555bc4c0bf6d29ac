package dev.faultline.harness.time;

import org.jspecify.annotations.Nullable;

/** A scheduled action. Tasks are ordered by time, then by order of submission. */
final class ScheduledTask {
    final long moment;
    final long order;
    final Runnable action;
    /** The next task in the same {@link TaskQueue slice}. */
    @Nullable
    ScheduledTask next;

    ScheduledTask(long moment, long order, Runnable action) {
        this.moment = moment;
        this.order = order;
        this.action = action;
    }

    boolean isBefore(ScheduledTask other) {
        return moment != other.moment ? moment < other.moment : order < other.order;
    }
}
