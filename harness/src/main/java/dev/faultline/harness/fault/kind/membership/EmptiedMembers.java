package dev.faultline.harness.fault.kind.membership;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.system.SystemUnderTest;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The members that one run has wiped, and that are not known to have their data again. A group never has more of them than its quorum
 * can do without, because the loss of data would then be the test's doing.
 */
public final class EmptiedMembers {
    private final Set<String> empty = ConcurrentHashMap.newKeySet();
    private volatile MemberReads reads = MemberReads.NONE;
    private volatile boolean lacksMember;

    /** Sets how a member shows that it has caught up. */
    public void readWith(MemberReads ofRun) {
        reads = ofRun;
    }

    /** Whether a random fault may begin. None may once a member has failed to join, because that member is still hit. */
    public boolean allows(Fault fault, Field field) {
        return !lacksMember && (!(fault instanceof RebuildMember rebuild) || keepsQuorum(rebuild, field));
    }

    /** @throws IllegalStateException without touching the member, if its group cannot do without its data */
    public Injection inject(RebuildMember fault, Field field) {
        String node = fault.targets().first();
        if (!keepsQuorum(fault, field)) {
            throw new IllegalStateException("without the data of " + node + ", too few members are known to have theirs"
                    + " (rebuild.caught-up in x-faultline tells when an earlier one has caught up)");
        }
        RebuildInjection injection =
                new RebuildInjection(field, node, groupOf(node, field).nodes(), reads, joining -> note(node, joining));
        empty.add(node);
        return injection;
    }

    private void note(String node, RebuildOutcome outcome) {
        lacksMember |= outcome.isFailure();
        if (outcome == RebuildOutcome.CAUGHT_UP) {
            empty.remove(node);
        }
    }

    private boolean keepsQuorum(RebuildMember fault, Field field) {
        Topology.Group group = groupOf(fault.targets().first(), field);
        long intact = group.nodes().stream()
                .filter(node -> !empty.contains(node) && !fault.targets().contains(node))
                .count();
        return intact >= group.quorum();
    }

    private static Topology.Group groupOf(String node, Field field) {
        return groupsOf(field.system(), field.cluster().names()).stream()
                .filter(group -> group.nodes().contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** A system without groups is one group without a name. */
    static List<Topology.Group> groupsOf(SystemUnderTest system, List<String> nodes) {
        List<Topology.Group> groups = system.topology(nodes).groups();
        return groups.isEmpty()
                ? List.of(new Topology.Group("", nodes, system.quorum(nodes.size()), List.of(), false))
                : groups;
    }
}
