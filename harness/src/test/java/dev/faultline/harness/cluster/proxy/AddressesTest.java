package dev.faultline.harness.cluster.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.cluster.Ports;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AddressesTest {
    private final ProxyPlan plan = new ProxyPlan("10.0.0.11", Ports.client(2379).peer(2380));

    @Test
    void each_family_gets_the_rules_for_its_own_addresses_and_for_any_address() {
        plan.addPeer("n2", "10.0.0.12");
        plan.cover(Map.of("n2", List.of("10.0.0.12", "fd00::2")));
        String rules = IptablesRestoreScript.redirects(plan.specs(), "0.0.0.0/0");

        assertThat(IpFamily.V4.select(rules))
                .contains("-d 10.0.0.12", "-s 0.0.0.0/0", "COMMIT")
                .doesNotContain("::");
        assertThat(IpFamily.V6.select(rules))
                .contains("-d fd00::2", "-s ::/0", "COMMIT")
                .doesNotContain(".");
    }

    @Test
    void an_address_has_proxies_only_while_the_peer_has_it_and_they_are_created_once() {
        plan.addPeer("n2", "10.0.0.12");
        Map<String, List<String>> two = Map.of("n2", List.of("10.0.0.12", "10.1.0.12"));
        List<ProxyPlan.Spec> added = plan.cover(two);
        assertThat(added).hasSize(2);

        plan.cover(Map.of());
        assertThat(plan.toPeer("n2")).extracting(ProxyPlan.Spec::address).containsOnly("10.0.0.12");

        assertThat(plan.cover(two)).isEmpty();
        assertThat(plan.toPeer("n2")).hasSize(4).containsAll(added);
    }
}
