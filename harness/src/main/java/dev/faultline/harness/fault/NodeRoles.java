package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.TargetSelection.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the names {@code leader}, {@code follower}, {@code logger}, {@code F1} and {@code db:leader} in a schedule stand for at
 * one moment of a run.
 *
 * @param leader null if none is known
 * @param logger the node whose log line fired the trigger; null if there is none
 * @param targets by the number of a schedule's entry, the targets of its latest fault
 * @param faulty the targets of the active faults
 * @param leaders the known leader of each group, or of the whole system
 */
public record NodeRoles(
        List<String> nodes,
        @Nullable String leader,
        @Nullable String logger,
        Map<Integer, List<String>> targets,
        Set<String> faulty,
        Topology topology,
        List<String> leaders) {
    static final String ALL = "all";
    private static final Pattern LED = Pattern.compile("(?!(service|group|zone):[^:]*$)(.*:)?(leader|follower)");
    private static final Pattern FAULT = Pattern.compile("F[1-9][0-9]{0,8}");
    private static final String LEADER = "leader";
    private static final String FOLLOWER = "follower";
    private static final String LOGGER = "logger";

    public NodeRoles {
        nodes = List.copyOf(nodes);
        targets = Map.copyOf(targets);
        faulty = Set.copyOf(faulty);
        leaders = List.copyOf(leaders);
    }

    /** The roles in a system without services. */
    public NodeRoles(
            List<String> nodes,
            @Nullable String leader,
            @Nullable String logger,
            Map<Integer, List<String>> targets,
            Set<String> faulty) {
        this(
                nodes,
                leader,
                logger,
                targets,
                faulty,
                Topology.NONE,
                Stream.ofNullable(leader).toList());
    }

    /** The same roles in a system with this topology, where the plain {@code leader} is that of the first group that has one. */
    public NodeRoles among(Topology services, List<String> known) {
        String first = new TargetSelection(ledNodes(services), Part.LEADER).leader(known);
        return new NodeRoles(nodes, first, logger, targets, faulty, services, known);
    }

    private List<String> ledNodes(Topology services) {
        return services.leadingGroup().map(Topology.Group::nodes).orElse(nodes);
    }

    private Optional<TargetSelection> selection(String name) {
        return switch (name) {
            case LEADER -> Optional.of(new TargetSelection(ledNodes(topology), Part.LEADER));
            case FOLLOWER -> Optional.of(new TargetSelection(ledNodes(topology), Part.FOLLOWER));
            case ALL -> Optional.of(new TargetSelection(nodes, Part.ALL));
            default -> nodes.contains(name) ? Optional.empty() : named(name, topology);
        };
    }

    /** The service, group or zone of that name, unless a role has the name. */
    private static Optional<TargetSelection> named(String name, Topology topology) {
        return List.of(LEADER, FOLLOWER, LOGGER).contains(name) || faultNumber(name) > 0
                ? Optional.empty()
                : TargetSelection.of(name, topology);
    }

    /** Whether the name stands for this node. Here every member but the leader is a follower. */
    public boolean includes(String name, String node) {
        return selection(name)
                .map(selection -> includes(selection, node))
                .orElseGet(() -> name.equals(node) || targetsOf(name).contains(node));
    }

    private boolean includes(TargetSelection selection, String node) {
        String leading = selection.leader(leaders);
        return switch (selection.part()) {
            case LEADER -> node.equals(leading);
            case FOLLOWER ->
                leading != null && !node.equals(leading) && selection.pool().contains(node);
            default -> selection.first().contains(node);
        };
    }

    /** Whether the name depends on a leader that is not known. */
    boolean lacksLeader(String name) {
        return selection(name)
                .filter(selection -> selection.part().needsLeader() && selection.leader(leaders) == null)
                .isPresent();
    }

    /**
     * The nodes that a name stands for. The follower is the first member that does not lead, preferably one without a fault.
     * If active faults have left its group without a leader, it is the first member that they do not target.
     *
     * @param others the other names in the same entry, whose nodes are not chosen as the follower
     * @throws IllegalArgumentException if there are none
     */
    List<String> resolve(String name, Collection<String> others) {
        List<String> found = selection(name)
                .map(selection -> selection.part() == Part.FOLLOWER
                        ? follower(selection, others)
                        : nodes.stream()
                                .filter(node -> includes(selection, node))
                                .toList())
                .orElseGet(() -> name.equals(LOGGER) ? Stream.ofNullable(logger).toList() : targetsOf(name));
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    lacksLeader(name) ? "no leader is known" : "no node is " + describe(name));
        }
        return found;
    }

    private List<String> follower(TargetSelection group, Collection<String> others) {
        return group.pool().stream()
                .filter(node -> group.leader(leaders) == null ? isSpared(node) : includes(group, node))
                .filter(node -> others.stream().noneMatch(other -> isNamedBy(other, node, group)))
                .sorted(Comparator.comparing(faulty::contains))
                .limit(1)
                .toList();
    }

    private boolean isSpared(String node) {
        return !faulty.isEmpty() && !faulty.contains(node);
    }

    private boolean isNamedBy(String name, String node, TargetSelection group) {
        boolean coversGroup = selection(name)
                .filter(other -> other.part() == Part.FOLLOWER || other.first().containsAll(group.pool()))
                .isPresent();
        return name.equals(LOGGER) ? node.equals(logger) : !coversGroup && includes(name, node);
    }

    private static String describe(String name) {
        return faultNumber(name) > 0 ? "a target of " + name + " yet" : "left to be the " + name;
    }

    private List<String> targetsOf(String name) {
        return targets.getOrDefault(faultNumber(name), List.of());
    }

    static boolean needsLeader(String name) {
        return LED.matcher(name).matches();
    }

    /** The roles that an entry may name. */
    static Names names(int number, boolean onLogLine, Topology topology) {
        return new Names(
                onLogLine ? List.of(LEADER, FOLLOWER, LOGGER) : List.of(LEADER, FOLLOWER), number - 1, topology);
    }

    /**
     * A set of role names. A schedule may have many thousands of entries, so their names are not listed.
     *
     * @param faults F1 up to this number belong to the set
     */
    record Names(List<String> words, int faults, Topology topology) {
        /** No roles but those of groups. */
        Names(Topology topology) {
            this(List.of(), 0, topology);
        }

        /** What a name selects that is neither a node nor a plain role. */
        Optional<TargetSelection> selection(String name) {
            return named(name, topology);
        }

        boolean contains(String name) {
            return words.contains(name)
                    || (faultNumber(name) > 0 && faultNumber(name) <= faults)
                    || selection(name)
                            .filter(found -> found.part().needsLeader())
                            .isPresent();
        }

        /** The names for a message. */
        List<String> listed() {
            List<String> all = new ArrayList<>(words);
            if (faults > 0) {
                all.add(faults == 1 ? "F1" : "F1 to F" + faults);
            }
            return all;
        }
    }

    /** The number in a name such as {@code F2}; 0 for any other name. */
    static int faultNumber(String name) {
        return FAULT.matcher(name).matches() ? Integer.parseInt(name.substring(1)) : 0;
    }
}
