package dev.faultline.harness.fault.call;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.capability.ProxiesAuxiliaries;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.HasAuxiliaryServices;
import dev.faultline.harness.system.capability.HasAuxiliaryServices.Auxiliary;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.system.version.Deployment;
import dev.faultline.harness.system.version.HasTwoVersions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where the services of a stack run. A tier is a group, or a service in no group.
 *
 * @param unwatched the tiers of the containers that have no host, as when they use one of Faultline's ports, by container
 * @param ofApplication whether only the calls of a test's application are relayed
 */
public record StackHosts(List<Host> hosts, Map<String, String> unwatched, boolean ofApplication) {
    /** @param isNode false for the host of a service in no group */
    public record Host(Node machine, String tier, boolean isNode) {
        public String name() {
            return machine.name();
        }

        String nodeOrEmpty() {
            return isNode ? name() : "";
        }
    }

    /** Creates the hosts of the services in no group, which must not have started yet. */
    static StackHosts create(Field field) {
        return create(field, auxiliaries(field.system()));
    }

    /** The same for a stack that will be upgraded. The jobs get hosts too, and so do the services that only one version has. */
    static StackHosts createForBothVersions(Field field) {
        Deployment deployment = ((HasTwoVersions) field.system()).deployment(field.cluster(), field.options());
        return create(
                field,
                deployment.services().stream()
                        .flatMap(service -> service.containers().stream())
                        .flatMap(container -> container.auxiliary().stream())
                        .toList());
    }

    private static StackHosts create(Field field, List<Auxiliary> auxiliaries) {
        Cluster cluster = field.cluster();
        Topology topology = field.system().topology(cluster.names());
        List<Host> hosts = new ArrayList<>(nodes(cluster, topology));
        List<Optional<Node>> machines = AllAtOnce.map(
                auxiliaries,
                each -> ((ProxiesAuxiliaries) cluster)
                        .hostFor(each.container(), each.image().get(), each.host(), each.ports()));
        Map<String, String> unwatched = new LinkedHashMap<>();
        for (int i = 0; i < auxiliaries.size(); i++) {
            String container = auxiliaries.get(i).container();
            String tier = tier(auxiliaries.get(i), topology);
            machines.get(i)
                    .ifPresentOrElse(
                            machine -> hosts.add(new Host(machine, tier, false)), () -> unwatched.put(container, tier));
        }
        return new StackHosts(hosts, unwatched, field.system() instanceof ServesOneApplication);
    }

    /** Only the nodes. The services in no group stay unwatched. */
    static StackHosts ofNodes(Field field) {
        Topology topology = field.system().topology(field.cluster().names());
        Map<String, String> unwatched = new LinkedHashMap<>();
        auxiliaries(field.system()).forEach(each -> unwatched.put(each.container(), tier(each, topology)));
        return new StackHosts(nodes(field.cluster(), topology), unwatched, false);
    }

    private static List<Host> nodes(Cluster cluster, Topology topology) {
        return cluster.nodes().stream()
                .map(node -> new Host(node, RelayedLinks.group(topology, node.name()), true))
                .toList();
    }

    /** The names that the services in no group have in call points. */
    public static List<String> ungrouped(SystemUnderTest system, Topology topology) {
        return auxiliaries(system).stream()
                .map(each -> tier(each, topology))
                .distinct()
                .toList();
    }

    private static List<Auxiliary> auxiliaries(SystemUnderTest system) {
        return system instanceof HasAuxiliaryServices has ? has.auxiliaries() : List.of();
    }

    /** A group may have the name of a service that is not in it. */
    private static String tier(Auxiliary auxiliary, Topology topology) {
        return auxiliary.service() + (topology.group(auxiliary.service()).isPresent() ? "-service" : "");
    }

    /** The names of the hosts to which all of this host's connections are relayed. */
    public Set<String> calleesOf(Host caller) {
        return hosts.stream()
                .filter(host -> !ofApplication && !host.tier.equals(caller.tier))
                .map(Host::name)
                .collect(Collectors.toSet());
    }

    public Optional<Host> named(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst();
    }
}
