package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.Topology.Group;
import dev.faultline.harness.net.Link;
import dev.faultline.harness.net.Links;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Which nodes send requests to which, according to the groups. It keeps random faults off links that carry nothing. */
record NodeCallGraph(Topology topology, List<String> nodes) {
    /** Whether the members talk to each other, as those of a database do and those of a stateless application do not. */
    static boolean replicates(Group group) {
        return group.nodes().size() > 1
                && (group.hasLeader() || group.quorum() > 1 || group.calls().contains(group.name()));
    }

    /** The links from some nodes to others. A node that both ends name counts for the smaller end. */
    Site between(SortedSet<String> from, SortedSet<String> to) {
        SortedSet<String> targets = new TreeSet<>(to);
        if (from.size() < to.size()) {
            targets.removeAll(from);
        }
        List<String> ends = only(node -> from.contains(node) || to.contains(node));
        return new Site(topology, targets, ends, targets.containsAll(ends), Links.oneWay(from, targets), false);
    }

    /**
     * The surroundings of some nodes. A partition separates members of a replicated group from the rest of that group, a whole
     * group from its callers, and any other nodes from all that they exchange requests with.
     *
     * @param whole whether the user named a service or a group as a whole
     */
    Site around(SortedSet<String> targets, boolean whole) {
        SortedSet<Link> links = Links.oneWay(nodes, targets);
        links.removeIf(link -> !sends(link.from(), link.to()));
        if (links.stream().anyMatch(link -> !targets.contains(link.from()))) {
            links.removeIf(link -> targets.contains(link.from()));
        }
        boolean hasClients = targets.stream().allMatch(this::isEntry);
        Optional<Group> group =
                topology.groupOf(targets.first()).filter(own -> own.nodes().containsAll(targets));
        boolean wholeGroup =
                whole && group.filter(own -> targets.containsAll(own.nodes())).isPresent();
        if (group.filter(NodeCallGraph::replicates).isPresent() && !wholeGroup) {
            return new Site(topology, targets, only(group.get().nodes()::contains), true, links, hasClients);
        }
        Predicate<String> calls = node -> targets.stream().anyMatch(target -> sends(node, target));
        Predicate<String> isCalled = node -> targets.stream().anyMatch(target -> sends(target, node));
        List<String> reach = List.of(wholeGroup ? calls : calls.or(isCalled), calls.or(isCalled)).stream()
                .map(related -> only(node -> related.test(node) || targets.contains(node)))
                .filter(found -> found.size() > targets.size() && group.isPresent())
                .findFirst()
                .orElse(nodes);
        return new Site(topology, targets, reach, targets.containsAll(reach), links, hasClients);
    }

    private List<String> only(Predicate<String> wanted) {
        return nodes.stream().filter(wanted).toList();
    }

    private boolean isEntry(String node) {
        return topology.entry().isEmpty() || topology.entry().contains(node);
    }

    /** If no group declares that it calls an inner group, any other group may be the caller. */
    private boolean sends(String from, String to) {
        Group sender = topology.groupOf(from).orElse(null);
        Group receiver = topology.groupOf(to).orElse(null);
        if (sender == null || receiver == null) {
            return true;
        }
        if (sender.equals(receiver)) {
            return replicates(sender);
        }
        return sender.calls().contains(receiver.name())
                || (!isEntry(to)
                        && topology.groups().stream()
                                .noneMatch(any ->
                                        !any.equals(receiver) && any.calls().contains(receiver.name())));
    }
}
