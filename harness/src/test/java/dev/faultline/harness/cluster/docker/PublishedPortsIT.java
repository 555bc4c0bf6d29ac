package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.net.Impairment;
import dev.faultline.harness.net.Network;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Nodes reached as on engines that keep containers' addresses to themselves. */
@ExtendWith(Containerized.class)
class PublishedPortsIT {

    @BeforeEach
    void force() {
        System.setProperty(NodeAccessMode.PROPERTY, "ports");
    }

    @AfterEach
    void forget() {
        System.clearProperty(NodeAccessMode.PROPERTY);
    }

    @Test
    void shells_proxies_and_clients_take_the_loopback_and_clients_still_pass_their_proxy() {
        try (Cluster cluster = Containerized.provider().provide("published", 1, Containerized.PORTS)) {
            Node node = cluster.nodes().get(0);
            Network network = cluster.network();
            assertThat(node.endpoint(2379)).startsWith("127.0.0.1:");
            assertThat(node.shell().exec("hostname").orThrow()).isEqualTo("n1");
            Awaitility.await()
                    .untilAsserted(
                            () -> assertThat(network.clientDelay("n1").there()).isLessThan(Duration.ofMillis(90)));

            network.slowClients(Set.of("n1"), Duration.ofMillis(100), Duration.ZERO);
            assertThat(network.clientDelay("n1").there()).isGreaterThan(Duration.ofMillis(90));
            network.healAll();

            var held = network.holdClient("n1");
            await(() -> !held.fate().answers().isEmpty());
            network.impairClients(Set.of("n1"), new Impairment.Reset());
            assertThat(network.forwardsClients()).isTrue();
            await(() -> held.fate().endedNanos() > 0);
            held.close();
        }
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Await.until(Clock.system(), Duration.ofSeconds(10), Duration.ofMillis(50), condition))
                .isTrue();
    }

    /** A subnet that is kept for documentation is on no machine, as those of a virtual machine's engine are not on this one. */
    @Test
    void a_network_elsewhere_is_found_to_need_ports_by_one_that_answers() {
        NodeAccessProbe trial = new NodeAccessProbe(
                Engine.client(), Containerized.images(), OwnerLabel.current().labels("trial"), Clock.system());

        assertThat(trial.on("bridge", "192.0.2.1")).isEqualTo(NodeAccessMode.PORTS);
        assertThat(Engine.client()
                        .listContainersCmd()
                        .withShowAll(true)
                        .withNameFilter(List.of("bridge-trial"))
                        .exec())
                .isEmpty();
    }
}
