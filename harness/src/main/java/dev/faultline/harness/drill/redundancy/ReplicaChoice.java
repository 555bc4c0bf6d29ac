package dev.faultline.harness.drill.redundancy;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.system.HasDisk;
import dev.faultline.harness.system.Sharded;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the member whose catch-ups a run forces. */
public final class ReplicaChoice {
    private ReplicaChoice() {}

    /** The group of a test that has been resolved. */
    public static ReplicaGroup of(Test test, Predicate<Set<String>> mayHit) {
        List<String> nodes = InitialNodeNames.of(test.shape().nodes());
        SpareMembers spare = spare(test.system(), nodes, test.workload().name(), test.options(), mayHit)
                .orElseThrow();
        List<String> members =
                Stream.concat(spare.away().stream(), spare.rest().stream()).toList();
        String replica = members.get(0);
        return of(test, replica, members, ReplicaGroup.hasDisks(test, replica), mayHit);
    }

    /** The group of a member that has been rebuilt. */
    static ReplicaGroup ofRebuilt(Test test, String member, Predicate<Set<String>> mayHit) {
        List<String> nodes = InitialNodeNames.of(test.shape().nodes());
        Optional<Topology.Group> group = test.system().topology(nodes).groupOf(member);
        boolean hasDisks = group.map(Topology.Group::hasData).orElse(test.system() instanceof HasDisk);
        return of(test, member, group.map(Topology.Group::nodes).orElse(nodes), hasDisks, mayHit);
    }

    private static ReplicaGroup of(
            Test test, String replica, List<String> members, boolean hasDisks, Predicate<Set<String>> mayHit) {
        List<String> nodes = InitialNodeNames.of(test.shape().nodes());
        Topology topology = test.system().topology(nodes);
        int quorum = topology.groupOf(replica)
                .map(Topology.Group::quorum)
                .orElseGet(
                        () -> test.system().quorum(nodes.size(), test.workload().name(), test.options()));
        // A shard may be on any of the members.
        int spares = test.system() instanceof Sharded ? 1 : members.size() - quorum;
        int limit = hasDisks ? members.size() : spares;
        List<String> entry = topology.entryAmong(nodes);
        boolean clientsNeedSome = members.containsAll(entry) && !entry.containsAll(members);
        return new ReplicaGroup(
                replica, members, spares, clientsNeedSome ? 1 : Math.min(limit, ReplicaGroup.mostHit(members, mayHit)));
    }

    /**
     * One member that its quorum and the clients can do without, with its peers; empty if there is none. A group that has a leader comes
     * first, and then one that has data.
     */
    private static Optional<SpareMembers> spare(
            SystemUnderTest system,
            List<String> nodes,
            String workload,
            Options options,
            Predicate<Set<String>> mayHit) {
        Topology topology = system.topology(nodes);
        return SpareMembers.of(system, nodes, workload, options, hit -> hit.size() == 1 && mayHit.test(hit)).stream()
                .min(Comparator.comparingInt(one -> topology.groupOf(one.away().get(0))
                        .map(group -> group.hasLeader() ? 0 : group.hasData() ? 1 : 2)
                        .orElse(0)));
    }
}
