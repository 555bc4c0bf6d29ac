package dev.faultline.systems.memcached;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One client's connections to all servers. It alone decides which of them are dead, as the common drivers do. */
final class ServerConnections implements AutoCloseable {
    /** How long the client avoids a server that did not respond. */
    static final Duration DEAD = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ServerConnections.class);

    private final List<Node> nodes;
    private final boolean rehashes;
    private final Duration timeout;
    private final Clock clock;
    private final Map<Node, MetaProtocolConnection> connections = new HashMap<>();
    private final Map<Node, Long> diedAt = new HashMap<>();

    /**
     * @param rehashes whether the keys of a dead server move to the next live one; other keys stay where they are
     */
    ServerConnections(List<Node> nodes, boolean rehashes, Duration timeout, Clock clock) {
        this.nodes = nodes;
        this.rehashes = rehashes;
        this.timeout = timeout;
        this.clock = clock;
    }

    /** Empty if the key has no live server. */
    Optional<MetaProtocolConnection> serverOf(String key) {
        int home = Math.floorMod(key.hashCode(), nodes.size());
        return IntStream.range(0, rehashes ? nodes.size() : 1)
                .mapToObj(i -> connection(nodes.get((home + i) % nodes.size())))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<MetaProtocolConnection> connection(Node node) {
        Long died = diedAt.get(node);
        if (!connections.containsKey(node) && (died == null || clock.nanos() - died >= DEAD.toNanos())) {
            try {
                connections.put(node, new MetaProtocolConnection(node, timeout));
            } catch (IOException e) {
                giveUp(node, e);
            }
        }
        return Optional.ofNullable(connections.get(node));
    }

    /** Marks a server as dead. Its connection is closed, because a late response would be mistaken for the next one. */
    void giveUp(Node node, IOException why) {
        LOG.debug("{} counts as dead: {}", node, why.toString());
        diedAt.put(node, clock.nanos());
        Optional.ofNullable(connections.remove(node)).ifPresent(MetaProtocolConnection::close);
    }

    @Override
    public void close() {
        connections.values().forEach(MetaProtocolConnection::close);
    }
}
