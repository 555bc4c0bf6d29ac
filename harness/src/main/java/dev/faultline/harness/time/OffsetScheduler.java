package dev.faultline.harness.time;

import java.util.function.BooleanSupplier;

/** A view of a virtual scheduler whose time starts at a later origin. */
final class OffsetScheduler implements Scheduler {
    private final VirtualScheduler whole;
    private final long origin;

    OffsetScheduler(VirtualScheduler whole, long origin) {
        this.whole = whole;
        this.origin = origin;
    }

    @Override
    public long nanos() {
        return whole.nanos() - origin;
    }

    @Override
    public long origin() {
        return origin;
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
