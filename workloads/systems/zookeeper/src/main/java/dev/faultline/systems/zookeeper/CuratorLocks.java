package dev.faultline.systems.zookeeper;

import dev.faultline.systems.fencing.FencedLocks;
import dev.faultline.systems.fencing.FencedResource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.jspecify.annotations.Nullable;

/**
 * Locks by Curator's {@link InterProcessMutex}, for one thread. The lease is the session, which all locks of a connection share. The recipe
 * has no fencing token: here it is the sequence number of the holder's node.
 */
final class CuratorLocks implements FencedLocks {
    private final LockHolderSessions sessions;
    private final Map<String, Mutex> held = new HashMap<>();

    /** The recipe exposes its znode only to subclasses. */
    private static final class Mutex extends InterProcessMutex {
        private final CuratorSession session;

        Mutex(CuratorSession session, String lock) throws Exception {
            super(session.curator(), session.folder("/lock-" + lock));
            this.session = session;
        }

        long token() {
            return CuratorSession.sequence(getLockPath());
        }

        /** Whether the lock's znode exists. This is a local read, so an isolated server may wrongly confirm it. */
        boolean lasts() throws Exception {
            if (session.isOver()) {
                return false;
            }
            session.requireConnected();
            return session.curator().checkExists().forPath(getLockPath()) != null;
        }
    }

    CuratorLocks(ZooKeeperEndpoint endpoint, Duration timeout) throws Exception {
        this.sessions = new LockHolderSessions(endpoint, timeout);
    }

    @Override
    public @Nullable Long acquire(String lock, Duration lease) throws Exception {
        if (held.remove(lock) != null) {
            // Otherwise each attempt would extend the session that still holds the abandoned lock.
            sessions.endLease();
        }
        Mutex mutex = new Mutex(sessions.leased(lease), lock);
        if (!mutex.acquire(0, TimeUnit.MILLISECONDS)) {
            return null;
        }
        held.put(lock, mutex);
        return mutex.token();
    }

    @Override
    public boolean renew(String lock) throws Exception {
        return mutex(lock).lasts();
    }

    /** The recipe does not tell whether there was anything to release. */
    @Override
    public boolean release(String lock) throws Exception {
        Mutex mutex = mutex(lock);
        if (!mutex.lasts()) {
            return false;
        }
        mutex.release();
        held.remove(lock);
        return true;
    }

    private Mutex mutex(String lock) {
        return Objects.requireNonNull(held.get(lock), "the lock was not acquired over this connection");
    }

    /** A read would not load Curator. */
    @Override
    public void warmUp() throws Exception {
        acquire("warm-up", Duration.ofSeconds(10));
    }

    @Override
    public FencedResource resource(String lock) {
        return sessions.resource("/resource-" + lock);
    }

    @Override
    public void close() {
        sessions.close();
    }
}
