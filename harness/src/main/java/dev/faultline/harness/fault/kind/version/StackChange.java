package dev.faultline.harness.fault.kind.version;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.Deployment.Service;
import dev.faultline.harness.system.version.HasTwoVersions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What an upgrade of some nodes replaces in a stack with two versions.
 *
 * @param sets each after those that it depends on; empty if the versions do not differ there
 */
record StackChange(HasTwoVersions stack, Deployment deployment, List<ReplicaSet> sets) {
    /** An upgrade that leaves out a changed node takes only those jobs and other services that its nodes wait for. */
    static StackChange of(Field field, Set<String> targets) {
        HasTwoVersions stack = (HasTwoVersions) field.system();
        Deployment deployment = stack.deployment(field.cluster(), field.options());
        List<Service> changed =
                deployment.services().stream().filter(Service::isChanged).toList();
        boolean whole = changed.stream().allMatch(service -> targets.containsAll(nodesOf(service)));
        Set<String> awaited = awaitedBy(targets, deployment.services());
        List<Service> chosen = changed.stream()
                .filter(service -> nodesOf(service).isEmpty()
                        ? whole || awaited.contains(service.name())
                        : !Collections.disjoint(nodesOf(service), targets))
                .toList();
        Topology topology = field.system().topology(field.cluster().names());
        return new StackChange(stack, deployment, setsOf(chosen, topology, stack.promisesSideBySide()));
    }

    private static List<String> nodesOf(Service service) {
        return ReplicaSet.nodesOf(service.containers());
    }

    /** The services that these nodes wait for, directly or through services that are no nodes. */
    private static Set<String> awaitedBy(Set<String> nodes, List<Service> inOrder) {
        Set<String> awaited = new HashSet<>();
        for (int i = inOrder.size() - 1; i >= 0; i--) {
            Service service = inOrder.get(i);
            List<String> own = nodesOf(service);
            if (own.isEmpty() ? awaited.contains(service.name()) : !Collections.disjoint(own, nodes)) {
                awaited.addAll(service.dependsOn());
            }
        }
        return awaited;
    }

    /** The members of a cluster are often services of their own, so a group counts as one set, in the place of its last. */
    private static List<ReplicaSet> setsOf(List<Service> services, Topology topology, boolean sideBySide) {
        Map<String, ReplicaSet> sets = new LinkedHashMap<>();
        for (Service service : services) {
            String key = nodesOf(service).stream()
                    .findFirst()
                    .map(node -> "group "
                            + topology.groupOf(node).map(Topology.Group::name).orElse(""))
                    .orElse("service " + service.name());
            ReplicaSet earlier = sets.remove(key);
            List<DeployedContainer> containers = new ArrayList<>(earlier == null ? List.of() : earlier.containers());
            containers.addAll(service.containers());
            boolean rolls = sideBySide && !service.isJob() && containers.size() > 1;
            sets.put(key, new ReplicaSet(containers, service.isJob(), rolls));
        }
        return List.copyOf(sets.values());
    }

    List<DeployedContainer> containers(Predicate<ReplicaSet> wanted) {
        return sets.stream()
                .filter(wanted)
                .flatMap(set -> set.containers().stream())
                .toList();
    }

    List<DeployedContainer> containers() {
        return containers(any -> true);
    }

    /** The containers that are no jobs. */
    List<DeployedContainer> services() {
        return containers(set -> !set.isJob());
    }

    boolean hasReplicas() {
        return sets.stream().anyMatch(set -> set.nodes().size() > 1);
    }
}
