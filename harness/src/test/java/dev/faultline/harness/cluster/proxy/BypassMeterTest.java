package dev.faultline.harness.cluster.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.proxy.BypassMeter.Flow;
import dev.faultline.harness.cluster.proxy.BypassMeter.Kind;
import dev.faultline.harness.cluster.proxy.PacketMeter.Counter;
import dev.faultline.harness.fault.StagedCluster;
import dev.faultline.harness.net.Link;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BypassMeterTest {
    private static final Ports STORE = Ports.client(8500).peer(8300);
    private static final Ports WEB = Ports.client(80).peer(80);

    private static ProxiedNode node(String name, Ports ports) {
        Node node = new StagedCluster(3).field.cluster().node(name);
        return new ProxiedNode(node, "10.0.0.1", ports, null);
    }

    private static Flow flow(Kind kind, ProxiedNode node, ProxiedNode peer) {
        return new Flow(kind, node, peer, peer.address(), Counter.to("OUTPUT", peer.address(), ""));
    }

    /** Whether a fault between n1 and n3 is proved, if n1 reaches n2 through a proxy and n3 without one. */
    private static boolean isProved(Ports firstTwo, Ports third) {
        ProxiedNode n1 = node("n1", firstTwo);
        Map<Flow, Long> packets = Map.of(
                flow(Kind.PROXIED, n1, node("n2", firstTwo)), 900L, flow(Kind.DIRECT_TCP, n1, node("n3", third)), 4L);
        return BypassMeter.onOtherPorts(new Link("n1", "n3"), packets)
                .orElseThrow()
                .held();
    }

    @Test
    void gossip_between_followers_that_replicate_through_proxies_voids_no_proof() {
        assertThat(isProved(STORE, STORE)).isTrue();
    }

    @Test
    void traffic_on_other_links_proves_no_fault_between_two_services() {
        assertThat(isProved(STORE, WEB)).isFalse();
        assertThat(isProved(WEB, WEB)).isFalse();
    }
}
