package dev.faultline.matrix;

import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Real time that almost stops during the load while no requests arrive. A short run on a busy machine therefore takes
 * longer, instead of having too few operations before, during or after its fault.
 */
final class LoadClock implements Clock {
    private static final long NANOS_PER_REQUEST = Duration.ofMillis(20).toNanos();
    private static final long CREDIT_NANOS_MAX = 4 * NANOS_PER_REQUEST;
    private static final int SLOWDOWN = 20;

    private final Clock real = Clock.system();
    private long lastReal = real.nanos();
    private long now = lastReal;
    private long heldUntil = now;

    /** How much more time may pass at full speed without another request. */
    private long creditNanos;

    /** Ties the clock to requests for this long from now on. */
    synchronized void holdFor(Duration load) {
        heldUntil = nanos() + load.toNanos();
    }

    /** Whether at least this much of the load is left. */
    synchronized boolean hasLeft(Duration rest) {
        return heldUntil - nanos() >= rest.toNanos();
    }

    synchronized void requestArrived() {
        nanos();
        creditNanos = Math.min(creditNanos + NANOS_PER_REQUEST, CREDIT_NANOS_MAX);
    }

    @Override
    public synchronized long nanos() {
        long passed = real.nanos() - lastReal;
        lastReal += passed;
        long atFullSpeed = now < heldUntil ? Math.min(passed, creditNanos) : passed;
        creditNanos = Math.max(0, creditNanos - atFullSpeed);
        now += atFullSpeed + (passed - atFullSpeed) / SLOWDOWN;
        return now;
    }

    @Override
    public Instant wall() {
        return real.wall();
    }

    @Override
    public void pause(long nanos) {
        real.pause(nanos);
    }
}
