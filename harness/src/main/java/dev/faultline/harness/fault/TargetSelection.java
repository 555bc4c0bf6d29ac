package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.Topology.Group;
import dev.faultline.harness.cluster.Topology.Member;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a name such as {@code app1}, {@code db}, {@code db:leader} or {@code zone:a} selects. Random faults and schedules share
 * these names. Both look up the names of nodes and roles first, so a service with such a name needs the prefix {@code service:}.
 *
 * @param pool the nodes of the service, group or zone
 * @param part which of them are meant
 */
record TargetSelection(List<String> pool, Part part) {
    private static final String SERVICE = "service:";
    private static final String GROUP = "group:";
    private static final String ZONE = "zone:";

    /** The word after the colon. */
    enum Part {
        /** There is no such word. */
        UNSPECIFIED,
        ONE,
        LEADER,
        FOLLOWER,
        MINORITY,
        MAJORITY,
        ALL,
        /** In a schedule, the members that the entry does not name otherwise. */
        OTHERS;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean needsLeader() {
            return this == LEADER || this == FOLLOWER;
        }

        /** The number of nodes that it selects in a cluster of this size. */
        int size(int nodes) {
            return switch (this) {
                case UNSPECIFIED, ALL, OTHERS -> nodes;
                case ONE, LEADER, FOLLOWER -> 1;
                case MINORITY -> Target.MINORITY.size(nodes);
                case MAJORITY -> Target.MAJORITY.size(nodes);
            };
        }
    }

    TargetSelection {
        pool = List.copyOf(pool);
    }

    /** Empty if the topology has nothing of that name. */
    static Optional<TargetSelection> of(String name, Topology topology) {
        if (name.startsWith(ZONE)) {
            List<String> zone = members(topology, member -> name.equals(ZONE + member.zone()) && member.zone() != null);
            if (!zone.isEmpty()) {
                return Optional.of(new TargetSelection(zone, Part.ALL));
            }
        }
        List<String> whole = pool(name, topology);
        if (!whole.isEmpty()) {
            return Optional.of(new TargetSelection(whole, Part.UNSPECIFIED));
        }
        int colon = name.lastIndexOf(':');
        List<String> pool = colon < 0 ? List.of() : pool(name.substring(0, colon), topology);
        return Stream.of(Part.values())
                .filter(part -> !pool.isEmpty() && part != Part.UNSPECIFIED && name.endsWith(":" + part.word()))
                .map(part -> new TargetSelection(pool, part))
                .findFirst();
    }

    private static List<String> pool(String name, Topology topology) {
        if (name.startsWith(SERVICE)) {
            return service(name.substring(SERVICE.length()), topology);
        }
        if (name.startsWith(GROUP)) {
            return topology.group(name.substring(GROUP.length()))
                    .map(Group::nodes)
                    .orElse(List.of());
        }
        return topology.group(name).map(Group::nodes).orElseGet(() -> service(name, topology));
    }

    /** All replicas of a service, or the one replica of that name. */
    private static List<String> service(String name, Topology topology) {
        List<String> replicas = members(topology, member -> member.service().equals(name));
        return replicas.isEmpty() ? members(topology, member -> member.name().equals(name)) : replicas;
    }

    private static List<String> members(Topology topology, Predicate<Member> wanted) {
        return topology.members().stream().filter(wanted).map(Member::node).toList();
    }

    /** The names that a topology adds, for a message. */
    static List<String> listed(Topology topology) {
        List<String> names = new ArrayList<>();
        topology.members().forEach(member -> names.add(member.name()));
        topology.groups().forEach(group -> names.add(group.name()));
        names.addAll(zones(topology));
        topology.groups().stream().filter(Group::hasLeader).forEach(group -> names.add(group.name() + ":leader"));
        return names.stream().distinct().toList();
    }

    /** The name of each zone, with its prefix. */
    static List<String> zones(Topology topology) {
        return topology.members().stream()
                .filter(member -> member.zone() != null)
                .map(member -> ZONE + member.zone())
                .distinct()
                .toList();
    }

    /** Whether it depends on the leader of a group for which the system reports none. */
    boolean lacksLeader(Topology topology) {
        return part.needsLeader()
                && topology.groupOf(pool.get(0))
                        .filter(group -> !group.hasLeader())
                        .isPresent();
    }

    /** Its nodes in a schedule, where nothing is random: a part is the first members. */
    List<String> first() {
        return pool.subList(0, part.size(pool.size()));
    }

    static String withoutLeader(String name) {
        return "\"" + name + "\" depends on a leader, but that group does not report one";
    }

    /** @param leaders the known leaders of all groups */
    @Nullable
    String leader(Collection<String> leaders) {
        return leaders.stream().filter(pool::contains).findFirst().orElse(null);
    }
}
