package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology.Member;
import dev.faultline.harness.system.NodeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the groups, members and entry that are given to {@link Systems}, and builds their {@link NodeLayout}. */
final class NodeLayoutBuilder {
    private final List<GroupSettings> groups = new ArrayList<>();
    private final List<Supplier<List<String>>> images = new ArrayList<>();
    private final List<Member> counted = new ArrayList<>();
    private @Nullable Function<String, Member> members;
    private @Nullable String entry;

    static int majority(int nodes) {
        return nodes / 2 + 1;
    }

    /** A majority of two would excuse an outage whenever one of two replicas is down. */
    static int quorumOfReplicas(int nodes) {
        return nodes == 2 ? 1 : majority(nodes);
    }

    /** Numbers the members of a group after those of earlier groups, and returns the number of all members. */
    int addMembers(String group, int count, Ports ports) {
        int max = NodeRange.ANY.most();
        if (count < 1 || count > max - counted.size()) {
            throw new IllegalArgumentException("group: each group needs a node, and all together can have at most "
                    + max + "; " + group + " has " + count);
        }
        for (int replica = 1; replica <= count; replica++) {
            String member = replica == 1 ? group : group + "-" + replica;
            counted.add(new Member("n" + (counted.size() + 1), member, group, null, ports));
        }
        List<Member> all = List.copyOf(counted);
        members = node -> all.get((Integer.parseInt(node.substring(1)) - 1) % all.size());
        return all.size();
    }

    void add(GroupSettings group, Supplier<List<String>> imageBuilder) {
        if (!group.name().matches("[A-Za-z0-9][\\w.-]*")) {
            throw new IllegalArgumentException(
                    "group: a name has only letters, digits and _.-, unlike \"" + group.name() + "\"");
        }
        groups.add(group);
        images.add(imageBuilder);
    }

    void members(Function<String, Member> byNode) {
        members = byNode;
    }

    void entry(String groupOrService) {
        entry = groupOrService;
    }

    /** Builds the system's own images and then those of its groups. */
    Supplier<List<String>> imagesAfter(Supplier<List<String>> own) {
        List<Supplier<List<String>>> makers =
                Stream.concat(Stream.of(own), images.stream()).toList();
        return () -> makers.stream().flatMap(factory -> factory.get().stream()).toList();
    }

    /** @throws IllegalArgumentException with a one-line message if the settings do not fit together */
    NodeLayout layout(GroupSettings common, int nodes) {
        if (!groups.isEmpty() && (common.data().isPresent() || common.leader().isPresent())) {
            throw new IllegalArgumentException(
                    (common.data().isPresent() ? "data" : "leader") + ": belongs to one of the groups");
        }
        NodeLayout layout = new NodeLayout(
                common,
                List.copyOf(groups),
                Optional.ofNullable(members),
                Optional.ofNullable(entry),
                IntStream.rangeClosed(1, nodes).mapToObj(n -> "n" + n).toList());
        layout.validate();
        return layout;
    }
}
