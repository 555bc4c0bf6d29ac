package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.ShellException;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.system.Backup;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs a system's {@link BackupCommands}. */
record CommandBackups(BackupCommands commands, ImageSystem system, NodeLayout layout) {
    /** @throws IllegalArgumentException in one line if {@code from} or {@code to} selects no node */
    static void requireKnownNames(BackupCommands commands, NodeLayout layout) {
        Topology topology = layout.topology(layout.first());
        List<String> known = layout.first().stream()
                .flatMap(node -> namesOf(node, topology))
                .distinct()
                .toList();
        for (String name : List.of(commands.from(), commands.to())) {
            if (name.isEmpty() ? layout.groups().size() > 1 : !known.contains(name)) {
                throw new IllegalArgumentException("backup: from and to must each be one of " + String.join(", ", known)
                        + ", not \"" + name + "\"");
            }
        }
    }

    private static Stream<String> namesOf(String node, Topology topology) {
        return Stream.of(
                        topology.groupOf(node).map(Topology.Group::name),
                        topology.member(node).map(Topology.Member::service),
                        Optional.of(topology.nameOf(node)))
                .flatMap(Optional::stream);
    }

    Backup take(Cluster cluster) throws TimeoutException {
        Node source = one(commands.from(), cluster);
        Shell.Result result = Guests.of(cluster).exec(source, commands.timeout(), commands.take());
        String outcome = describe("take", source) + " " + result.summary(commands.timeout());
        if (result.timedOut()) {
            throw new TimeoutException(outcome);
        }
        if (!result.ok()) {
            throw new ShellException(outcome, null);
        }
        // A leader that was deposed meanwhile may have missed writes.
        if (commands.current() && !source.equals(one(commands.from(), cluster))) {
            throw new IllegalStateException(source + " lost its leadership during the backup");
        }
        return new TakenBackup(source, this);
    }

    private List<Node> all(String name, Cluster cluster) {
        Topology topology = layout.topology(cluster.names());
        return cluster.nodes().stream()
                .filter(node -> name.isEmpty() || namesOf(node.name(), topology).anyMatch(name::equals))
                .toList();
    }

    private Node one(String name, Cluster cluster) {
        List<Node> nodes = all(name, cluster);
        GroupSettings group = layout.of(nodes.get(0).name());
        if (nodes.size() == 1 || group.leader().isEmpty()) {
            return nodes.get(0);
        }
        Node leader = system.leaderOf(cluster, group)
                .orElseThrow(() -> new IllegalStateException("no node of " + group.name() + " leads"));
        return nodes.contains(leader) ? leader : nodes.get(0);
    }

    private String describe(String command, Node node) {
        return "the command " + command + " on "
                + layout.topology(List.of(node.name())).nameOf(node.name());
    }

    private boolean restoreFiles(Cluster cluster) {
        if (commands.restoreFiles().isEmpty()) {
            return false;
        }
        system.prepareWithoutNodes(cluster);
        cluster.each(all(commands.to(), cluster), node -> {
            Shell.Result result = system.runBeforeStart(node, cluster, commands.timeout(), commands.restoreFiles());
            Backup.Rejected.ifFailed(describe("restore-files", node), result, commands.timeout());
        });
        system.skipSetUp(cluster);
        return true;
    }

    private void restore(Cluster cluster) {
        if (!commands.restore().isEmpty()) {
            Node node = one(commands.to(), cluster);
            Shell.Result result = Guests.of(cluster).exec(node, commands.timeout(), commands.restore());
            Backup.Rejected.ifFailed(describe("restore", node), result, commands.timeout());
        }
    }

    private record TakenBackup(Node source, CommandBackups backups) implements Backup {
        @Override
        public boolean isCurrent() {
            return backups.commands().current();
        }

        @Override
        public boolean restoreFiles(Cluster cluster) {
            return backups.restoreFiles(cluster);
        }

        @Override
        public void restore(Cluster cluster) {
            backups.restore(cluster);
        }
    }
}
