package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Addressing;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressAllocatorTest {
    private static final String SUBNET = "172.30.0.0/29";
    private static final Set<String> FIXED = Set.of("172.30.0.1", "172.30.0.3");

    private static Addressing host(String address) {
        return new Addressing(SUBNET, "", FIXED, address);
    }

    private static List<String> subnets(Addressing wanted, String used) {
        AddressAllocator free = new AddressAllocator(Subnet.parse("10.213.0.0/24"), Addressing.ANY);
        return BridgeNetwork.candidates(wanted, Map.of(Subnet.parse(used), "a route"), Stream.of(free))
                .map(addresses -> addresses.subnet().toString())
                .toList();
    }

    @Test
    void no_container_gets_the_gateway_or_the_fixed_address_of_another() {
        AddressAllocator addresses = new AddressAllocator(Subnet.parse(SUBNET), host(""));

        assertThat(addresses.gateway()).isEqualTo("172.30.0.2");
        assertThat(addresses.ofNeighbour(host(""))).isEqualTo("172.30.0.4");
        assertThat(addresses.ofNode(1, host(""))).isEqualTo("172.30.0.5");
        assertThat(addresses.ofNode(2, host("172.30.0.3"))).isEqualTo("172.30.0.3");
        assertThat(addresses.ofNode(3, host("172.30.0.3"))).isEqualTo("172.30.0.6");
        assertThatThrownBy(() -> addresses.ofNode(4, host(""))).hasMessageContaining("has no free address left");
        assertThat(addresses.ofNeighbour(host("172.30.0.1"))).isEqualTo("172.30.0.1");
    }

    @Test
    void in_a_subnet_of_the_provider_other_containers_stay_clear_of_nodes_that_may_be_added() {
        AddressAllocator addresses = new AddressAllocator(Subnet.parse("10.213.0.0/24"), Addressing.ANY);

        assertThat(List.of(addresses.ofNeighbour(Addressing.ANY), addresses.ofNeighbour(Addressing.ANY)))
                .containsExactly("10.213.0.254", "10.213.0.253");
        assertThat(addresses.ofNode(1, Addressing.ANY)).isEqualTo("10.213.0.11");
    }

    @Test
    void a_subnet_with_fixed_addresses_must_be_free() {
        assertThat(subnets(host(""), "172.31.0.0/16")).containsExactly(SUBNET);
        assertThatThrownBy(() -> subnets(host(""), "172.30.0.0/16"))
                .hasMessageContaining("172.30.0.0/29, which overlaps a route (172.30.0.0/16)");
    }

    @Test
    void a_subnet_without_fixed_addresses_is_used_if_it_is_free() {
        Addressing preferred = new Addressing(SUBNET, "", Set.of(), "");

        assertThat(subnets(preferred, "172.31.0.0/16")).containsExactly(SUBNET, "10.213.0.0/24");
        assertThat(subnets(preferred, "172.30.0.0/16")).containsExactly("10.213.0.0/24");
    }
}
