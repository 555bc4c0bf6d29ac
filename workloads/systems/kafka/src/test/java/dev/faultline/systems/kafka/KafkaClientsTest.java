package dev.faultline.systems.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.Door;
import dev.faultline.systems.NoShell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaClientsTest {
    @ParameterizedTest
    @ValueSource(strings = {"kafka1", "localhost", "127.0.0.1", "0.0.0.0"})
    void a_broker_must_advertise_the_address_of_its_container(String host) {
        assertThatThrownBy(() -> KafkaClients.requireAddresses(List.of("172.18.0.2", host)))
                .hasMessageStartingWith("a broker advertises \"" + host + "\"");
    }

    @Test
    void a_cluster_behind_published_ports_is_rejected() throws IOException {
        Options options = Options.resolve(KafkaClients.options(), Map.of());
        try (Door published = new Door("kafka", Socket::close)) {
            Node node = new Node(
                    "n1",
                    "172.18.0.2",
                    new NoShell(),
                    port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), published.port()));
            KafkaClients clients = new KafkaClients(any -> node.fromHere(9092));
            assertThatThrownBy(() -> clients.queues(node, options, Duration.ofSeconds(10)))
                    .hasMessageContaining("only through a published port");
        }
    }
}
