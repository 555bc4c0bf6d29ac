package dev.faultline.harness.image;

import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.Topology.Member;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Which service and which group each node of a system belongs to.
 *
 * @param common the settings of a node in no group, and the defaults for a group's check and host settings
 * @param members the service by node name; empty if the system has no services
 * @param entry the group or service that clients connect to; empty for all nodes
 * @param first the nodes that the system has by default
 */
record NodeLayout(
        GroupSettings common,
        List<GroupSettings> groups,
        Optional<Function<String, Member>> members,
        Optional<String> entry,
        List<String> first) {

    /** @throws IllegalArgumentException with a one-line message if the groups, services and entry do not fit together */
    void validate() {
        List<String> names = groups.stream().map(GroupSettings::name).toList();
        for (GroupSettings group : groups) {
            require(Collections.frequency(names, group.name()) == 1, "group: two groups are named " + group.name());
            require(!nodesOf(group, first).isEmpty(), "group: " + group.name() + " has no nodes");
            for (String called : group.calls()) {
                require(
                        names.contains(called) && !called.equals(group.name()),
                        "calls: " + group.name() + " can call only another group of " + names + ", not " + called);
            }
        }
        for (String node : groups.isEmpty() ? List.<String>of() : first) {
            long count = groups.stream().filter(group -> has(group, node)).count();
            require(count == 1, "group: " + node + " must be in exactly one group, but is in " + count);
        }
        require(entry.isPresent() || groups.size() < 2, "entry: is missing; name the group that clients connect to");
        entry.ifPresent(name -> require(!entryAmong(first).isEmpty(), "entry: no group or service is named " + name));
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    GroupSettings of(String node) {
        return groups.stream().filter(group -> has(group, node)).findFirst().orElse(common);
    }

    /** The settings of each group, or the common ones if there are no groups. */
    List<GroupSettings> all() {
        return groups.isEmpty() ? List.of(common) : groups;
    }

    private boolean has(GroupSettings group, String node) {
        return service(node).filter(group.services()::contains).isPresent();
    }

    private Optional<String> service(String node) {
        return members.map(all -> all.apply(node).service());
    }

    List<String> nodesOf(GroupSettings group, List<String> nodes) {
        return nodes.stream().filter(node -> of(node).equals(group)).toList();
    }

    Topology topology(List<String> nodes) {
        return new Topology(
                nodes.stream().flatMap(node -> member(node).stream()).toList(),
                groups.stream()
                        .map(group -> group(group, nodesOf(group, nodes)))
                        .toList(),
                entryAmong(nodes));
    }

    private static Topology.Group group(GroupSettings group, List<String> nodes) {
        return new Topology.Group(
                group.name(),
                nodes,
                group.quorum().applyAsInt(nodes.size()),
                group.calls(),
                group.leader().isPresent(),
                group.data().isPresent());
    }

    /** Other groups connect to a member's client port, and faults on connections reach only peer ports. */
    private Optional<Member> member(String node) {
        return members.map(all -> all.apply(node)).map(member -> {
            List<Integer> client = member.ports().client();
            List<Integer> called =
                    groups.isEmpty() ? List.of() : client.stream().limit(1).toList();
            Ports ports = new Ports(client, distinct(Stream.of(member.ports().peer(), called)));
            return new Member(node, member.name(), member.service(), member.zone(), ports);
        });
    }

    private List<String> entryAmong(List<String> nodes) {
        return groups.stream()
                .filter(group -> entry.equals(Optional.of(group.name())))
                .findFirst()
                .map(group -> nodesOf(group, nodes))
                .orElseGet(() -> nodes.stream()
                        .filter(node -> entry.isPresent() && service(node).equals(entry))
                        .toList());
    }

    Ports ports(String node) {
        return member(node).map(Member::ports).orElse(common.ports());
    }

    /** The ports of all nodes, beginning with those of the entry. */
    Ports ports() {
        List<Ports> all = Stream.concat(entryAmong(first).stream(), first.stream())
                .map(this::ports)
                .toList();
        return new Ports(
                distinct(all.stream().map(Ports::client)), distinct(all.stream().map(Ports::peer)));
    }

    private static List<Integer> distinct(Stream<List<Integer>> ports) {
        return ports.flatMap(List::stream).distinct().toList();
    }

    /** By default the other nodes find a group's member under the names of the member, its service and its node. */
    HostSettings host(String node) {
        Optional<Function<String, HostSettings>> given = of(node).hosts().or(common::hosts);
        if (given.isPresent() || groups.isEmpty()) {
            return given.map(hosts -> hosts.apply(node)).orElse(HostSettings.PLAIN);
        }
        Member member = member(node).orElseThrow();
        List<String> aliases =
                Stream.of(member.name(), member.service(), node).distinct().toList();
        return new HostSettings(member.name(), aliases, List.of(), List.of(), List.of(), List.of(), Map.of());
    }
}
