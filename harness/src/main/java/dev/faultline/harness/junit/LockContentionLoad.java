package dev.faultline.harness.junit;

import dev.faultline.harness.client.Write;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Competes for an application's locks, and notes whether one had two holders. Each call makes exactly one request, so a
 * success always shows that the system served. A lock is released by the thread that acquired it, in a later call.
 *
 * <p>A client holds a lock from the return of its acquire until it begins the release, or until its lease may have ended.
 */
final class LockContentionLoad implements Write {
    private static final int LOCKS = 7;

    /** The share of a lease that a holder relies on, which allows for rounding and for the drift of clocks. */
    private static final double TRUSTED = 0.95;

    private record Hold(String owner, long until) {}

    private final Duration lease;
    private final ChaosContainers.Acquire acquire;
    private final ChaosContainers.Release release;
    private final Map<List<Object>, Hold> byThreadAndLock = new ConcurrentHashMap<>();
    private final Map<String, Hold> holders = new ConcurrentHashMap<>();
    private volatile boolean contended;

    LockContentionLoad(Duration lease, ChaosContainers.Acquire acquire, ChaosContainers.Release release) {
        if (lease.isNegative() || lease.isZero()) {
            throw new IllegalArgumentException("lease: must be more than zero, not " + lease.toMillis() + " ms");
        }
        this.lease = lease;
        this.acquire = acquire;
        this.release = release;
    }

    @Override
    public void write(long id) throws Exception {
        String lock = "lock-" + id % LOCKS;
        List<Object> key = List.of(Thread.currentThread(), lock);
        Hold own = byThreadAndLock.remove(key);
        if (own != null) {
            holders.remove(lock, own);
            release.release(lock, own.owner());
            return;
        }
        Hold hold = new Hold("owner-" + id, Clock.system().nanos() + Math.round(TRUSTED * lease.toNanos()));
        if (acquire.acquire(lock, hold.owner())) {
            byThreadAndLock.put(key, hold);
            granted(lock, hold);
        } else if (holders.containsKey(lock)) {
            contended = true;
        }
    }

    private synchronized void granted(String lock, Hold hold) {
        long now = Clock.system().nanos();
        Hold other = now < hold.until() ? holders.put(lock, hold) : null;
        if (other != null && now < other.until()) {
            throw new AssertionError(hold.owner() + " acquired " + lock + " while " + other.owner() + " held it, "
                    + (other.until() - now) / 1_000_000 + " ms before that lease ended");
        }
    }

    /** Whether a client has been refused a lock that another one held. */
    boolean wasContended() {
        return contended;
    }
}
