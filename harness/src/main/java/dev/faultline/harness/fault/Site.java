package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.net.Link;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;

/**
 * Where a random fault is to be injected in a system of several groups, or between named nodes.
 *
 * @param targets the nodes to be hit
 * @param nodes the targets, and the nodes from which a partition separates them
 * @param amongPeers whether {@code nodes} are peers of each other, so that a fault may treat any of them alike
 * @param links the directed links on which requests reach the targets; empty if only clients call the targets
 * @param hasClients whether a fault may hit the connections between the targets and the test's clients
 */
public record Site(
        Topology topology,
        SortedSet<String> targets,
        List<String> nodes,
        boolean amongPeers,
        SortedSet<Link> links,
        boolean hasClients) {
    public Site {
        targets = Fault.frozen(targets);
        nodes = List.copyOf(nodes);
        links = Fault.frozen(links);
    }

    /**
     * The links for a fault that has shapes both for links and for the connections of clients; empty means the clients. The
     * shape decides only where both exist, because a fault on connections that carry nothing would test nothing.
     */
    public SortedSet<Link> linksUnless(boolean clientShape) {
        return clientShape && hasClients ? Collections.emptySortedSet() : links;
    }
}
