package dev.faultline.harness.client;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Where a client's thread waits for its next attempt: one thread puts, one takes, one attempt at a time.
 *
 * <p>To sleep and be woken costs more than all else that the harness does for an operation, 7 to 10 µs on a virtual machine, and half of
 * that falls to the one thread that all clients wait for. To yield the processor costs a third, and that thread nothing. So in a
 * {@link Rush} a client yields a few times before it sleeps. Where that was in vain, as when operations are paced, it sleeps at once for the
 * next ones: the processors are the system's and the compiler's too.
 */
final class Mailbox {
    private static final int YIELDS = 16;
    private static final int SLEEPS_MAX = 64;

    private volatile @Nullable Attempt waiting;
    private volatile @Nullable Thread sleeper;

    /** How many more times the taker sleeps at once, and how many times it will after it has next yielded in vain. */
    private int sleeps;

    private int penalty;

    /** The one before must have been taken. */
    void put(Attempt attempt) {
        waiting = attempt;
        LockSupport.unpark(sleeper);
    }

    /** @param soon whether the next one may be microseconds away */
    Attempt take(boolean soon) throws InterruptedException {
        if (soon) {
            linger();
        }
        while (!Thread.interrupted()) {
            Attempt attempt = waiting;
            if (attempt != null) {
                waiting = null;
                return attempt;
            }
            // Said before the last look: who puts one after that look sees whom to wake.
            sleeper = Thread.currentThread();
            if (waiting == null) {
                LockSupport.park(this);
            }
            sleeper = null;
        }
        throw new InterruptedException();
    }

    @SuppressWarnings("ThreadPriorityCheck") // only speed hangs on it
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
