package dev.faultline.harness.hosts;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Resources;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.cluster.proxy.SharedHost;
import dev.faultline.harness.net.Network;
import dev.faultline.harness.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A cluster of existing hosts, which are restored when it is closed. */
final class HostCluster implements Cluster {
    private final List<HostConnection> hosts;
    private final List<Node> nodes;
    private final LeaseRenewal renewal;
    private final ProxiedNetwork network;

    private HostCluster(List<HostConnection> hosts, List<Node> nodes, LeaseRenewal renewal, ProxiedNetwork network) {
        this.hosts = hosts;
        this.nodes = nodes;
        this.renewal = renewal;
        this.network = network;
    }

    /** Takes over the hosts. If that fails, it restores all of them. */
    static HostCluster on(
            List<HostConnection> hosts, HostTools tools, Map<String, String> service, Ports ports, Clock clock) {
        ConnectivityCheck check = new ConnectivityCheck(hosts, ports, clock);
        LeaseRenewal renewal = new LeaseRenewal();
        try {
            AllAtOnce.each(hosts, HostConnection::claim);
            renewal.begin(hosts);
            // Check all hosts first, so that no service is stopped needlessly if one host is unsuitable.
            AllAtOnce.each(hosts, host -> {
                Map<String, String> files = new TreeMap<>(service);
                files.putAll(check.files(host));
                host.equip(tools, files);
            });
            check.hold();
            AllAtOnce.each(hosts, HostConnection::begin);
            List<Integer> numbers = IntStream.range(0, hosts.size()).boxed().toList();
            Map<Integer, Integer> entrances = SharedHost.entrances(ports, hosts.size());
            List<Node> nodes =
                    AllAtOnce.map(numbers, number -> hosts.get(number).asNode("n" + (number + 1), entrances));
            ProxiedNetwork network = ProxiedNetwork.installAmongOthers(
                    nodes, node -> hosts.get(nodes.indexOf(node)).shared(), ports, clock);
            return new HostCluster(hosts, nodes, renewal, network);
        } catch (RuntimeException e) {
            renewal.end();
            try {
                giveBack(hosts);
            } catch (ProviderException left) {
                e.addSuppressed(left);
            }
            throw e;
        }
    }

    /**
     * Restores the hosts in two phases, so that no restored member can contact one that still has the test's data.
     *
     * @throws ProviderException if a host could not be fully restored
     */
    static void giveBack(List<HostConnection> hosts) {
        List<HostConnection> undone = new CopyOnWriteArrayList<>();
        try {
            AllAtOnce.each(hosts, host -> {
                host.undo();
                undone.add(host);
            });
        } finally {
            AllAtOnce.each(undone, HostConnection::leave);
        }
    }

    @Override
    public List<Node> nodes() {
        return nodes;
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Resources resources() {
        return new NoResourceLimits();
    }

    @Override
    public Node addNode() {
        throw new UnsupportedOperationException("there are no spare hosts beyond those in --hosts");
    }

    @Override
    public String standing() {
        return "are "
                + String.join(" ", hosts.stream().map(HostConnection::name).toList())
                + ", in use until the end of the run";
    }

    @Override
    public String closed() {
        return "hosts restored to their original state";
    }

    @Override
    public String shellCommand(Node node) {
        return "ssh " + hosts.get(nodes.indexOf(node)).name();
    }

    @Override
    public Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            HostConnection host = hosts.get(i);
            environment.put("host." + nodes.get(i), host.name() + " " + host.address() + ", " + host.description());
        }
        return environment;
    }

    @Override
    public void close() {
        renewal.end();
        try {
            giveBack(hosts);
        } finally {
            hosts.forEach(HostConnection::close);
        }
    }
}
