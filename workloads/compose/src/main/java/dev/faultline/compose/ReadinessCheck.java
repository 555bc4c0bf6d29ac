package dev.faultline.compose;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.image.Check;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** A node serves when its port, if it has one, is open and its health check passes. This check starts nothing. */
final class ReadinessCheck implements Check.Probe {
    private final ServicePlacement places;
    private final Map<Node, WeakReference<Cluster>> clusters = new ConcurrentHashMap<>();

    ReadinessCheck(ServicePlacement places) {
        this.places = places;
    }

    void add(Node node, Cluster cluster) {
        clusters.put(node, new WeakReference<>(cluster));
    }

    boolean knows(Node node) {
        return clusters.containsKey(node);
    }

    Cluster cluster(Node node) {
        WeakReference<Cluster> known = clusters.get(node);
        Cluster cluster = known == null ? null : known.get();
        if (cluster == null) {
            throw new IllegalStateException(node + " was not started");
        }
        return cluster;
    }

    @Override
    public Optional<String> failure(Node node) throws Exception {
        Optional<Integer> port =
                places.member(node.name()).ports().client().stream().findFirst();
        Optional<String> closed =
                port.isEmpty() ? Optional.empty() : Check.listensOn(port.get()).failure(node);
        return closed.or(() -> Guests.of(cluster(node)).checkFailure(node));
    }
}
