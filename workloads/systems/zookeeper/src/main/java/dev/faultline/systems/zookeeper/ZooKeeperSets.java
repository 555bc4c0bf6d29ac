package dev.faultline.systems.zookeeper;

import dev.faultline.harness.client.Sets;
import java.time.Duration;
import java.util.Collection;

/** A set whose elements are children of the root znode, accessed through one server. */
final class ZooKeeperSets implements Sets {
    private static final String PREFIX = "element-";

    private final ZooKeeperSession session;
    private final ReadMode reads;

    ZooKeeperSets(ZooKeeperEndpoint endpoint, ReadMode reads, Duration timeout) throws Exception {
        this.session = new ZooKeeperSession(endpoint, timeout);
        this.reads = reads;
    }

    /** Adding an existing element succeeds and changes nothing. */
    @Override
    public void add(long element) throws Exception {
        session.await(session.create("/" + PREFIX + element, ""));
    }

    @Override
    public Collection<Long> read() throws Exception {
        return session.await(reads.prepare(session).thenCompose(ready -> session.names())).stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> Long.valueOf(name.substring(PREFIX.length())))
                .toList();
    }

    @Override
    public void close() {
        session.close();
    }
}
