package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A fault of a schedule that names nodes by their roles. Its entry is read again when the fault starts and the roles are known.
 *
 * @param roles the names of roles that the entry uses
 * @param example the fault with some nodes in those roles, which gives what does not depend on the nodes
 */
record RoleTargetedFault(Form form, Fields entry, SortedSet<String> roles, Fault example) implements Fault {

    /**
     * Reads an entry, which gives a plain fault if it names no role. An entry is rejected only if it is wrong whichever node leads.
     *
     * @param allowed the names of the roles that this entry may use
     */
    static Fault read(Form form, Fields entry, NodeRoles.Names allowed, List<Scheduled> earlier, List<String> nodes) {
        SortedSet<String> roles = new TreeSet<>(entry.words());
        roles.removeIf(word -> !allowed.contains(word));
        if (roles.isEmpty()) {
            return form.read().apply(entry.with(allowed, role -> List.of()));
        }
        Map<Integer, List<String>> targets = new HashMap<>();
        roles.stream()
                .map(NodeRoles::faultNumber)
                .filter(number -> number > 0)
                .forEach(number -> targets.put(
                        number, List.copyOf(earlier.get(number - 1).fault().targets())));
        List<IllegalArgumentException> errors = new ArrayList<>();
        for (String leader : nodes) {
            for (String logger : nodes) {
                try {
                    NodeRoles some = new NodeRoles(nodes, leader, logger, targets, Set.of())
                            .among(entry.topology(), withOtherLeaders(leader, entry.topology()));
                    return new RoleTargetedFault(form, entry, roles, read(form, entry, allowed, some));
                } catch (IllegalArgumentException e) {
                    errors.add(e);
                }
            }
        }
        throw errors.get(0);
    }

    private static List<String> withOtherLeaders(String leader, Topology topology) {
        return Stream.concat(
                        Stream.of(leader),
                        topology.groups().stream().map(group -> group.nodes().get(0)))
                .toList();
    }

    private static Fault read(Form form, Fields entry, NodeRoles.Names allowed, NodeRoles roles) {
        return form.read().apply(entry.with(allowed, role -> roles.resolve(role, entry.words())));
    }

    /** @throws IllegalArgumentException with the line of the schedule, if a role has no node or the nodes do not fit together */
    Fault resolve(NodeRoles now) {
        return read(form, entry, new NodeRoles.Names(List.copyOf(roles), 0, entry.topology()), now);
    }

    @Override
    public String kind() {
        return example.kind();
    }

    @Override
    public String shape() {
        return example.shape();
    }

    @Override
    public SortedSet<String> targets() {
        return example.targets();
    }

    @Override
    public String summary() {
        return kind() + " aimed at " + String.join(", ", roles);
    }

    @Override
    public Duration before() {
        return example.before();
    }

    @Override
    public Duration after() {
        return example.after();
    }

    /** Conflicts over single nodes and links are found when the fault starts. */
    @Override
    public Set<Claim> claims() {
        return example.claims().contains(Claim.CLUSTER) ? Set.of(Claim.CLUSTER) : Set.of();
    }

    @Override
    public Map<String, Object> fields() {
        Map<String, Object> fields = new TreeMap<>();
        form.fields().stream().filter(entry::has).forEach(name -> fields.put(name, entry.value(name)));
        return fields;
    }

    @Override
    public Injection inject(Field field) {
        throw new IllegalStateException("the nodes of \"" + summary() + "\" have not been resolved");
    }
}
