package dev.faultline.harness.client;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A single-producer, single-consumer slot in which a client thread waits for its next attempt.
 *
 * <p>Parking and unparking a thread takes 7 to 10 µs on a virtual machine, which is more than all other work of the
 * harness for an operation. Half of that cost falls on the scheduler thread, which all clients wait for. Yielding costs
 * a third as much, and costs the scheduler thread nothing. During a {@linkplain HighRateDetector period of high rate}, a client therefore yields a few times
 * before it parks. If no attempt arrives meanwhile, as with paced operations, it parks immediately the next few times,
 * to leave the CPUs to the system under test and the JIT compiler.
 */
final class Mailbox {
    private static final int YIELDS = 16;
    private static final int SLEEPS_MAX = 64;

    private volatile @Nullable InvocationAttempt waiting;
    private volatile @Nullable Thread sleeper;

    /** How many more times the consumer parks without yielding. Yielding in vain sets it to {@code penalty}. */
    private int sleeps;

    private int penalty;

    /** The consumer must have taken the previous attempt. */
    void put(InvocationAttempt attempt) {
        waiting = attempt;
        LockSupport.unpark(sleeper);
    }

    /**
     * @param soon whether the next attempt may arrive within microseconds
     */
    InvocationAttempt take(boolean soon) throws InterruptedException {
        if (soon) {
            linger();
        }
        while (!Thread.interrupted()) {
            InvocationAttempt attempt = waiting;
            if (attempt != null) {
                waiting = null;
                return attempt;
            }
            // Publish the thread before the last check, so that a put after that check unparks it.
            sleeper = Thread.currentThread();
            if (waiting == null) {
                LockSupport.park(this);
            }
            sleeper = null;
        }
        throw new InterruptedException();
    }

    @SuppressWarnings("ThreadPriorityCheck") // yielding affects only speed
    private void linger() {
        if (sleeps > 0) {
            sleeps--;
            return;
        }
        for (int i = 0; i < YIELDS && waiting == null; i++) {
            Thread.yield();
        }
        sleeps = waiting == null ? penalty : 0;
        penalty = waiting == null ? Math.min(SLEEPS_MAX, 2 * penalty + 1) : 0;
    }
}
