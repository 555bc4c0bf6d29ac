package dev.faultline.kubernetes.internal.cluster;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.net.Network;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The network between the pods of a run. Without containers of tools it has no nodes, and so no faults. */
final class PodNetwork {
    private final List<PodNode> nodes;
    private final ProxiedNetwork proxied;
    private final ServiceDetours detours;

    /** By node, its fingerprint since the last replacement of a pod. */
    private final Map<String, String> expected = new ConcurrentHashMap<>();

    /** @param nodes those that get tools */
    PodNetwork(Site site, List<PodNode> nodes, Ports ports) {
        this.nodes = nodes;
        this.detours = new ServiceDetours(site, nodes);
        this.proxied = ProxiedNetwork.install(equip(nodes), site.relay().address(), ports, site.clock());
        proxied.useDetours(detours);
        settle(nodes);
    }

    private static List<Node> equip(List<PodNode> fresh) {
        return AllAtOnce.map(fresh, node -> {
            node.pod().equip(node.member().ports());
            return node.inNetwork();
        });
    }

    private void settle(List<PodNode> fresh) {
        detours.equip(fresh);
        proxied.resetBypasses();
        AllAtOnce.each(
                nodes,
                node -> expected.put(
                        node.member().node(), proxied.fingerprint(node.member().node())));
    }

    Network network() {
        return proxied;
    }

    boolean hasTools() {
        return !nodes.isEmpty();
    }

    /** Takes in the new pods of these nodes. */
    synchronized void replace(List<PodNode> fresh) {
        if (hasTools()) {
            proxied.replace(equip(fresh));
            settle(fresh);
        }
    }

    /** The same string for as long as nothing but {@link #replace} changes the node's pod, rules and proxies. */
    synchronized String fingerprint(PodNode node) {
        if (node.pod().now().isEmpty()) {
            return "a pod that is gone";
        }
        String actual = hasTools() ? proxied.fingerprint(node.member().node()) : "";
        return actual.equals(expected.getOrDefault(node.member().node(), "")) ? "the pod as it was set up" : actual;
    }
}
