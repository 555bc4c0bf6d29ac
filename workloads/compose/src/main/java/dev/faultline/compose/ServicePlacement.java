package dev.faultline.compose;

import dev.faultline.compose.service.HostAndDnsSettings;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.system.NodeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Assigns services to nodes in the order of the file. The replicas of a service get consecutive nodes. */
final class ServicePlacement {
    private static final int NODES_MAX = NodeRange.ANY.most();

    private final String project;
    private final List<Service> inTurn = new ArrayList<>();
    private final boolean anyNumber;
    private final Map<String, Ports> ports;

    ServicePlacement(String project, List<Service> nodes, Map<String, Ports> ports) {
        this.project = project;
        this.ports = ports;
        nodes.forEach(service -> {
            for (int replica = 0; replica < service.replicas(); replica++) {
                inTurn.add(service);
            }
        });
        this.anyNumber = nodes.size() == 1;
        if (inTurn.size() > NODES_MAX) {
            throw nodes.get(0)
                    .at()
                    .wrong("there can be at most " + NODES_MAX + " nodes, not " + inTurn.size()
                            + "; leave the services that need no faults out of nodes, and they run beside the nodes");
        }
    }

    /** A single replicated service can be scaled to any size. Otherwise the file fixes the number of nodes. */
    NodeRange range() {
        int count = inTurn.size();
        return anyNumber && count > 1 ? new NodeRange(1, NODES_MAX, count) : new NodeRange(count, count, count);
    }

    Service on(Node node) {
        return on(node.name());
    }

    Service on(String node) {
        return inTurn.get((number(node) - 1) % inTurn.size());
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring(1));
    }

    /** A node answers to the names that its service has in Compose. */
    HostSettings host(String node) {
        return host(project, on(node), replica(node));
    }

    /** The node's replica number within its service, from 1. */
    int replica(String node) {
        String service = on(node).name();
        return (int) IntStream.rangeClosed(1, number(node))
                .filter(number -> on("n" + number).name().equals(service))
                .count();
    }

    Topology.Member member(String node) {
        Service service = on(node);
        return new Topology.Member(
                node,
                container(service, replica(node)),
                service.name(),
                service.zone().orElse(null),
                Objects.requireNonNull(ports.get(service.name())));
    }

    /** The host of one of a service's containers. */
    static HostSettings host(String project, Service service, int replica) {
        return HostAndDnsSettings.named(
                container(service, replica).replace('_', '-'),
                List.of(service.name(), project + "-" + service.name() + "-" + replica),
                service.host());
    }

    /** A name that no other container has. */
    static String container(Service service, int replica) {
        return container(service.name(), replica);
    }

    static String container(String service, int replica) {
        return replica == 1 ? service : service + "-" + replica;
    }
}
