package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.harness.cluster.Addressing;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedNetworkTest {
    @TempDir
    Path folder;

    private SystemUnderTest read(String second) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
            services:
              a: {image: redis, networks: {net: {ipv4_address: 172.30.0.11}}}
              b: {image: redis, %s}
            networks:
              net: {ipam: {config: [{subnet: "fd00::/64"}, {subnet: 172.30.0.0/24, gateway: 172.30.0.254}]}}
            x-faultline: {client: "redis://{host}:{port}", port: 6379}
            """.formatted(second));
        return ComposeSystem.read(file, "compose.yaml", Map.of()).system();
    }

    @Test
    void each_host_knows_its_own_address_and_those_that_it_must_not_take() throws IOException {
        SystemUnderTest system = read("networks: [net]");

        Set<String> fixed = Set.of("172.30.0.11");
        assertThat(system.hostSettings("n1").addressing())
                .isEqualTo(new Addressing("172.30.0.0/24", "172.30.0.254", fixed, "172.30.0.11"));
        assertThat(system.hostSettings("n2").addressing())
                .isEqualTo(new Addressing("172.30.0.0/24", "172.30.0.254", fixed, ""));
    }

    @Test
    void the_alias_of_a_link_names_the_linked_service() throws IOException {
        SystemUnderTest system = read("links: ['a:primary']");

        assertThat(system.hostSettings("n1").aliases()).contains("primary");
        assertThat(system.hostSettings("n2").aliases()).doesNotContain("primary");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "networks: {net: {ipv4_address: 172.30.1.12}} | must be a host address in 172.30.0.0/24",
                "networks: {net: {ipv4_address: 172.30.0.255}} | must be a host address in 172.30.0.0/24",
                "networks: {net: {ipv4_address: twelve}} | must be a host address in 172.30.0.0/24",
                "networks: {net: {ipv4_address: 172.30.0.11}} | is already the address of another service",
                "networks: {net: {ipv4_address: 172.30.0.254}} | is already the address of the gateway",
                "networks: {net: {ipv4_address: 172.30.0.12}}, scale: 2 | replicas cannot share one address",
                "networks: {back: {ipv4_address: 10.0.0.2}} | only one network can have fixed addresses, not back and net",
                "networks: {net: {ipv6_address: \"fd00::2\"}} | only ipv4_address can be fixed",
                "links: [\"a:b\"] | the name b already means b",
                "links: [\"a:\"] | must be SERVICE or SERVICE:ALIAS",
                "links: [c] | there is no service named c"
            })
    void a_mistake_is_reported_with_its_line(String second, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(second))
                .withMessageStartingWith("compose.yaml:3: services.b.")
                .withMessageContaining(message);
    }
}
