package dev.faultline.harness.time;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a condition by polling it. */
public final class Await {
    private Await() {}

    /**
     * Polls {@code condition} at the interval {@code poll}, until it is true or the timeout {@code timeout} has
     * passed.
     *
     * @return whether the condition became true
     */
    public static boolean until(Clock clock, Duration timeout, Duration poll, BooleanSupplier condition) {
        long deadline = clock.nanos() + timeout.toNanos();
        while (!condition.getAsBoolean()) {
            long left = deadline - clock.nanos();
            if (left <= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            clock.pause(Math.min(left, poll.toNanos()));
        }
        return true;
    }
}
