package dev.faultline.harness.time;

import java.util.function.BooleanSupplier;

/** A view of a virtual scheduler whose time starts at a later origin. */
record OffsetScheduler(VirtualScheduler whole, long origin) implements Scheduler {
    @Override
    public long nanos() {
        return whole.nanos() - origin;
    }

    @Override
    public void execute(Runnable task) {
        whole.execute(task);
    }

    @Override
    public void at(long nanos, Runnable task) {
        whole.at(origin + nanos, task);
    }

    @Override
    public void runUntil(BooleanSupplier done) {
        whole.runUntil(done);
    }
}
