package dev.faultline.node.leader;

import java.util.Iterator;
import java.util.LinkedHashSet;

/**
 * Deduplicates the forwarded requests that this node has accepted as leader, so that a duplicated message does not run
 * a request without a session twice. The records outlive the leadership, because rejecting a late duplicate would
 * wrongly report that the request had no effect.
 */
final class ForwardDeduplicator {
    private static final int KEPT = 50_000;

    private final LinkedHashSet<Key> seen = new LinkedHashSet<>();

    private record Key(int peer, long id, int attempt) {}

    /** Whether this is a duplicate, which must get no response other than the original's. */
    boolean contains(int peer, PeerMessage.Forward forward) {
        return seen.contains(new Key(peer, forward.id(), forward.attempt()));
    }

    void add(int peer, PeerMessage.Forward forward) {
        seen.add(new Key(peer, forward.id(), forward.attempt()));
        if (seen.size() > KEPT) {
            Iterator<Key> oldest = seen.iterator();
            oldest.next();
            oldest.remove();
        }
    }
}
