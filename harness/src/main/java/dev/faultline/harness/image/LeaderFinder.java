package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the node that leads. */
@FunctionalInterface
public interface LeaderFinder {

    /** The node that leads now, as far as the nodes that answer agree. An exception counts as none, and its message is reported. */
    Optional<Node> leader(Cluster cluster) throws Exception;

    /** The node that leads these members of a group. Override this to ask only them. */
    default Optional<Node> leader(Cluster cluster, List<Node> members) throws Exception {
        return leader(cluster).filter(members::contains);
    }

    /** Whether each query starts a program on every node, which adds load. */
    default boolean startsPrograms() {
        return false;
    }

    /** Asks one node who the leader is. */
    @FunctionalInterface
    interface Told {

        /** The leader's name, or null if this node does not know. An exception counts as not knowing. */
        @Nullable
        String leader(Node node) throws Exception;
    }

    /** Queries all nodes at once, and uses the first answer that names a node. */
    static LeaderFinder told(Told probe) {
        return new LeaderFinder() {
            @Override
            public Optional<Node> leader(Cluster cluster) {
                return leader(cluster, cluster.nodes());
            }

            @Override
            public Optional<Node> leader(Cluster cluster, List<Node> members) {
                return cluster.map(members, node -> answer(probe, node)).stream()
                        .flatMap(Optional::stream)
                        .flatMap(name ->
                                members.stream().filter(node -> node.name().equals(name)))
                        .findFirst();
            }
        };
    }

    private static Optional<String> answer(Told probe, Node node) {
        try {
            return Optional.ofNullable(probe.leader(node));
        } catch (Exception e) {
            return Optional.empty(); // an unreachable node names no leader
        }
    }
}
