package dev.faultline.compose;

import dev.faultline.compose.service.Service;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.image.LeaderFinder;
import dev.faultline.harness.image.Systems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * Services that do the same job: an entry of {@code x-faultline.groups}, or all nodes of a section without groups.
 *
 * @param at its settings
 * @param services in the order of the file
 * @param ports by service name
 * @param quorum maps the group's size to the number of connected nodes that it needs to serve; empty for the default
 * @param standbys how many of its nodes may refuse requests without any fault; empty for the default
 * @param calls the groups that it needs in order to serve
 */
record Group(
        Setting at,
        List<Service> services,
        Map<String, Ports> ports,
        Optional<LeaderFinder> leader,
        Optional<String> data,
        Optional<IntUnaryOperator> quorum,
        Optional<Integer> standbys,
        boolean sharded,
        List<String> calls) {
    /** The settings that a section has either at its top level or in each of its groups. */
    private static final List<String> OF_NODES = List.of(
            "nodes", "port", "peer-ports", "quorum", "standbys", "sharded", "leader", "data", DeclaredRebuilds.KEY);

    static final List<String> KEYS =
            Stream.concat(OF_NODES.stream(), Stream.of("calls", "once")).toList();

    /** The groups of a section, in its order; a single one if it declares none. */
    static List<Group> of(Setting section, Map<String, Service> services, Function<Setting, LeaderProbe> leaderTest) {
        Optional<Setting> declared = section.get("groups");
        if (declared.isEmpty()) {
            List<Service> nodes = nodes(section, services, List.copyOf(services.keySet()));
            return List.of(read(section, nodes, new GroupPorts(section, nodes, false, true), leaderTest));
        }
        OF_NODES.forEach(key -> section.get(key).ifPresent(misplaced -> {
            throw misplaced.wrong("with groups, this setting belongs in each group that it applies to");
        }));
        List<Setting> entries = declared.get().entries();
        if (entries.isEmpty()) {
            throw declared.get().wrong("must have at least one group");
        }
        entries.forEach(group -> validate(group, entries));
        Map<String, String> groupOf = new HashMap<>();
        List<Group> groups = new ArrayList<>();
        for (Setting group : entries) {
            List<Service> nodes = nodes(group, services, List.of(group.name()));
            for (Service service : nodes) {
                String other = groupOf.put(service.name(), group.name());
                if (other != null) {
                    throw group.wrong(service.name() + " is already in the group " + other);
                }
            }
            boolean called = entries.stream().anyMatch(caller -> calls(caller).contains(group.name()));
            int members = nodes.stream().mapToInt(Service::replicas).sum();
            group.get("quorum")
                    .filter(quorum -> quorum.text().matches("\\d+"))
                    .ifPresent(quorum -> quorum.number(1, members));
            groups.add(read(group, nodes, new GroupPorts(group, nodes, true, called), leaderTest));
        }
        return groups;
    }

    private static void validate(Setting group, List<Setting> all) {
        group.allow(KEYS);
        if (!group.name().matches("[A-Za-z0-9][\\w.-]*")) {
            throw group.wrong("the name of a group can have only letters, digits and _.-");
        }
        List<String> others = all.stream()
                .map(Setting::name)
                .filter(name -> !name.equals(group.name()))
                .toList();
        for (Setting called : group.get("calls").map(Setting::each).orElse(List.of())) {
            if (!others.contains(called.text())) {
                throw called.wrong("must be another group (" + String.join(", ", others) + "), not " + called.text());
            }
        }
    }

    private static Group read(
            Setting group, List<Service> nodes, GroupPorts ports, Function<Setting, LeaderProbe> leaderTest) {
        Optional<LeaderProbe> leader = group.get("leader", leaderTest);
        int members = nodes.stream().mapToInt(Service::replicas).sum();
        return new Group(
                group,
                nodes,
                ports.read(leader.flatMap(LeaderProbe::port)),
                leader.map(LeaderFinder.class::cast),
                group.get("data", Group::folder),
                group.get("quorum", Group::quorum),
                group.get("standbys", standbys -> (int) standbys.number(0, members - 1)),
                group.get("sharded", Setting::yes).orElse(false),
                calls(group));
    }

    String name() {
        return at.name();
    }

    /** Gives its settings to the builder of a system or of a group. */
    Systems describe(Systems settings) {
        data.ifPresent(settings::data);
        leader.ifPresent(settings::leader);
        quorum.ifPresent(settings::quorum);
        standbys.ifPresent(count -> settings.standbys(nodes -> count));
        if (sharded) {
            settings.sharded();
        }
        return settings.calls(calls.toArray(String[]::new));
    }

    private static List<String> calls(Setting group) {
        return group.get("calls").map(Setting::each).orElse(List.of()).stream()
                .map(Setting::text)
                .distinct()
                .toList();
    }

    /** @param otherwise the services that count if {@code nodes} lists none */
    private static List<Service> nodes(Setting group, Map<String, Service> services, List<String> otherwise) {
        String known = " (" + String.join(", ", services.keySet()) + ")";
        List<String> names = new ArrayList<>();
        for (Setting name : group.get("nodes").map(Setting::each).orElse(List.of())) {
            if (!services.containsKey(name.text())) {
                throw name.wrong("there is no service named " + name.text() + known);
            }
            names.add(name.text());
        }
        if (names.isEmpty() && !services.keySet().containsAll(otherwise)) {
            throw group.wrong("nodes is missing: list the services of this group" + known);
        }
        List<Service> nodes = services.values().stream()
                .filter(service -> (names.isEmpty() ? otherwise : names).contains(service.name()))
                .filter(service -> service.replicas() > 0)
                .toList();
        if (nodes.isEmpty()) {
            throw group.wrong("none of the services can be a node");
        }
        return nodes;
    }

    private static int majority(int nodes) {
        return nodes / 2 + 1;
    }

    private static IntUnaryOperator quorum(Setting quorum) {
        return switch (quorum.text()) {
            case "majority" -> Group::majority;
            case "all" -> nodes -> nodes;
            default -> {
                if (!quorum.text().matches("[1-9]\\d?")) {
                    throw quorum.wrong("must be majority, all or a number of nodes, not \"" + quorum.text() + "\"");
                }
                int number = (int) quorum.number(1, 99);
                yield nodes -> Math.min(number, nodes);
            }
        };
    }

    private static String folder(Setting data) {
        if (!data.text().startsWith("/")) {
            throw data.wrong("must be an absolute path in the nodes' containers, not \"" + data.text() + "\"");
        }
        return data.text();
    }
}
