package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import java.util.List;
import java.util.OptionalInt;

/**
 * The containers that do the same work and change their version in one step of an upgrade: the changed members of a
 * group, the replicas of a service that is no node, or a job.
 *
 * @param rolls whether they are replaced one at a time; otherwise all of them stop before the first new one starts
 */
record ReplicaSet(List<DeployedContainer> containers, boolean isJob, boolean rolls) {
    ReplicaSet {
        containers = List.copyOf(containers);
    }

    List<DeployedContainer> on(StackVersion version) {
        return containers.stream()
                .filter(container -> container.version() == version && container.exists())
                .toList();
    }

    boolean isMixed() {
        return !on(StackVersion.OLD).isEmpty() && !on(StackVersion.NEW).isEmpty();
    }

    List<String> nodes() {
        return nodesOf(containers);
    }

    /** Whether it has exited although it should run. A service that is no node may end with 0 once its work is done. */
    static boolean isDown(DeployedContainer service) {
        return service.exists() && service.exitCode().isPresent() && !hasFinished(service);
    }

    static boolean hasFinished(DeployedContainer container) {
        return container.node().isEmpty() && container.exitCode().equals(OptionalInt.of(0));
    }

    static List<String> nodesOf(List<DeployedContainer> containers) {
        return containers.stream()
                .flatMap(container -> container.node().stream())
                .map(Node::name)
                .toList();
    }
}
