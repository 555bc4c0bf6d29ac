package dev.faultline.harness.metrics.sampling;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.RoleChange;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.TellsRole;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Polls the roles of nodes and records the changes. It is not thread-safe. */
public final class RolePoller {
    private final JsonLines out;
    private final Map<String, RoleChange> last = new HashMap<>();
    private final Map<String, Long> lastPoll = new HashMap<>();

    public RolePoller(JsonLines out) {
        this.out = out;
    }

    /** Returns a task that polls one node for its own role. */
    public Runnable of(Node node, TellsRole system, LongSupplier now) {
        return () -> {
            long at = now.getAsLong();
            Optional<TellsRole.Standing> status = system.standing(node);
            seen(
                    at,
                    node.name(),
                    status.map(s -> s.role().name().toLowerCase(Locale.ROOT)).orElse(RoleChange.SILENT),
                    status.map(TellsRole.Standing::term).orElse(null));
        };
    }

    /**
     * Returns a task for a system that reports only its leader. The other nodes count as followers, or as candidates
     * while no leader is known.
     */
    public Runnable byLeader(Cluster cluster, HasLeader system, LongSupplier now) {
        return () -> {
            long at = now.getAsLong();
            String leader = system.leader(cluster).map(Node::name).orElse("");
            for (String node : members(cluster.names(), system)) {
                String other = leader.isEmpty() ? RoleChange.CANDIDATE : RoleChange.FOLLOWER;
                seen(at, node, node.equals(leader) ? RoleChange.LEADER : other, null);
            }
        };
    }

    /** Only the members of the group with the leader have a role. */
    private static List<String> members(List<String> nodes, HasLeader system) {
        return system instanceof SystemUnderTest tested
                ? tested.topology(nodes)
                        .leadingGroup()
                        .map(Topology.Group::nodes)
                        .orElse(nodes)
                : nodes;
    }

    /** An unresponsive node has no term. A new term counts as a change only for a leader. */
    private void seen(long at, String node, String role, @Nullable Long term) {
        Long previousPoll = lastPoll.put(node, at);
        RoleChange before = last.get(node);
        boolean leads = role.equals(RoleChange.LEADER);
        boolean same = before != null && before.role().equals(role) && (!leads || Objects.equals(before.term(), term));
        if (!same) {
            RoleChange change = new RoleChange(at, node, role, term, previousPoll);
            last.put(node, change);
            out.append(List.of(change));
        }
    }
}
