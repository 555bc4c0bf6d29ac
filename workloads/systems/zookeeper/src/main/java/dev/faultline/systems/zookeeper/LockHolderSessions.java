package dev.faultline.systems.zookeeper;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The two sessions of a client that may stall. One holds its lock or candidacy and expires when it stalls. The other
 * accesses the protected resources.
 */
final class LockHolderSessions implements AutoCloseable {
    private final Duration timeout;
    private final LoopbackRelay filter;
    private final ZooKeeperSession resources;
    private @Nullable CuratorSession leased;

    LockHolderSessions(ZooKeeperEndpoint endpoint, Duration timeout) throws Exception {
        this.timeout = timeout;
        this.filter = new LoopbackRelay(endpoint, true, timeout);
        try {
            this.resources = new ZooKeeperSession(endpoint, timeout);
        } catch (Exception e) {
            filter.close();
            throw e;
        }
    }

    /**
     * Returns a session that expires after {@code lease} without a request: the current one if it is connected, or else
     * a new one.
     */
    CuratorSession leased(Duration lease) throws Exception {
        if (leased == null || !leased.isConnected()) {
            endLease();
            leased = new CuratorSession(ZooKeeperEndpoint.plain(filter.endpoint()), lease, timeout);
        }
        return leased;
    }

    void endLease() {
        if (leased != null) {
            leased.close();
            leased = null;
        }
    }

    FencedNode resource(String path) {
        return new FencedNode(resources, path);
    }

    @Override
    public void close() {
        endLease();
        filter.close();
        resources.close();
    }
}
