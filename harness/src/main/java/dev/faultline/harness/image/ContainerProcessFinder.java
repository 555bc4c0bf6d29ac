package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest.Process;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the processes of a node's application container by the container that they belong to, not by name. Those
 * that the container runtime started, which are process 1 and exec commands, have no visible parent.
 */
final class ContainerProcessFinder {
    private ContainerProcessFinder() {}

    /**
     * The container's main process, or empty if there is none. Zombies are ignored.
     *
     * @throws dev.faultline.harness.cluster.ShellException if the node is unreachable, which does not mean that the
     *     process is gone
     */
    static Optional<Process> first(Node node) {
        return stats(node).stream()
                .map(Processes.Stat::process)
                .filter(process -> process.pid() == 1)
                .findFirst();
    }

    /** The container's other processes, except for exec commands, which are transient and not part of the system. */
    static List<Process> others(Node node, Process first) {
        return others(stats(node), first);
    }

    static List<Process> others(List<Processes.Stat> all, Process first) {
        Map<Long, Processes.Stat> byId = new HashMap<>();
        all.forEach(stat -> byId.put(stat.process().pid(), stat));
        return all.stream()
                .filter(stat -> !stat.process().equals(first))
                .filter(stat -> {
                    Processes.Stat oldest = stat;
                    for (Processes.Stat up = stat; up != null; up = byId.get(up.parent())) {
                        oldest = up;
                    }
                    return oldest.parent() != 0 || oldest.process().equals(first);
                })
                .map(Processes.Stat::process)
                .toList();
    }

    private static List<Processes.Stat> stats(Node node) {
        return node.shell()
                .exec("faultline-guest", "processes")
                .orThrow()
                .lines()
                .map(Processes::stat)
                .flatMap(Optional::stream)
                .toList();
    }
}
