package dev.faultline.harness.fault;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What the names {@code leader}, {@code follower}, {@code logger} and {@code F1}, {@code F2} ... in a schedule stand for at one
 * moment of a run.
 *
 * @param leader null if none is known
 * @param logger the node whose log line fired the trigger; null if there is none
 * @param targets by the number of a schedule's entry, the targets of its latest fault
 * @param faulty the targets of the active faults
 */
public record NodeRoles(
        List<String> nodes,
        @Nullable String leader,
        @Nullable String logger,
        Map<Integer, List<String>> targets,
        Set<String> faulty) {
    private static final Pattern FAULT = Pattern.compile("F[1-9][0-9]{0,8}");
    private static final String LEADER = "leader";
    private static final String FOLLOWER = "follower";
    private static final String LOGGER = "logger";

    public NodeRoles {
        nodes = List.copyOf(nodes);
        targets = Map.copyOf(targets);
        faulty = Set.copyOf(faulty);
    }

    /** Whether the name stands for this node. Here every node but the leader is a follower. */
    public boolean includes(String name, String node) {
        return switch (name) {
            case LEADER -> node.equals(leader);
            case FOLLOWER -> leader != null && !node.equals(leader);
            default -> name.equals(node) || targetsOf(name).contains(node);
        };
    }

    /**
     * The nodes that a name stands for. The follower is the first node that does not lead, preferably one without a fault.
     * If active faults have left the cluster without a leader, it is the first node that they do not target.
     *
     * @param beside the other names in the same entry, whose nodes are not chosen as the follower
     * @throws IllegalArgumentException if there are none
     */
    List<String> resolve(String name, Collection<String> beside) {
        List<String> found = switch (name) {
            case LEADER -> leader == null ? List.of() : List.of(leader);
            case LOGGER -> logger == null ? List.of() : List.of(logger);
            case FOLLOWER ->
                nodes.stream()
                        .filter(node -> leader == null ? isSpared(node) : includes(FOLLOWER, node))
                        .filter(node -> beside.stream().noneMatch(other -> isNamedBy(other, node)))
                        .sorted(Comparator.comparing(faulty::contains))
                        .limit(1)
                        .toList();
            default -> targetsOf(name);
        };
        if (found.isEmpty()) {
            throw new IllegalArgumentException(
                    needsLeader(name) && leader == null ? "no leader is known" : "no node is " + describe(name));
        }
        return found;
    }

    private boolean isSpared(String node) {
        return !faulty.isEmpty() && !faulty.contains(node);
    }

    private boolean isNamedBy(String name, String node) {
        return name.equals(LOGGER) ? node.equals(logger) : !name.equals(FOLLOWER) && includes(name, node);
    }

    private static String describe(String name) {
        return faultNumber(name) > 0 ? "a target of " + name + " yet" : "left to be the " + name;
    }

    private List<String> targetsOf(String name) {
        return targets.getOrDefault(faultNumber(name), List.of());
    }

    static boolean needsLeader(String name) {
        return name.equals(LEADER) || name.equals(FOLLOWER);
    }

    /** The roles that an entry may name. */
    static Names names(int number, boolean onLogLine) {
        return new Names(onLogLine ? List.of(LEADER, FOLLOWER, LOGGER) : List.of(LEADER, FOLLOWER), number - 1);
    }

    /**
     * A set of role names. A schedule may have many thousands of entries, so their names are not listed.
     *
     * @param faults F1 up to this number belong to the set
     */
    record Names(List<String> words, int faults) {
        static final Names NONE = new Names(List.of(), 0);

        boolean contains(String name) {
            return words.contains(name) || (faultNumber(name) > 0 && faultNumber(name) <= faults);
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
