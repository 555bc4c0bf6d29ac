package dev.faultline.harness.image;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.command.CreateContainerCmd;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.docker.Containerized;
import dev.faultline.harness.cluster.docker.Guest;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Killable;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.SystemUnderTest.Process;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** An image that knows nothing of nodes, on nodes. */
@ExtendWith(Containerized.class)
@Tag("slow")
class ImageSystemIT {
    private static final int PORT = 2379;
    private static final Options NONE = Options.resolve(List.of(), Map.of());
    private final Clock clock = Clock.system();

    /** An etcd of one member, which is in the image of nodes. */
    private static final class Etcd implements Guest {
        @Override
        public String image() {
            return Containerized.nodeImage();
        }

        @Override
        public void configure(CreateContainerCmd command, Node node, Cluster cluster) {
            command.withEntrypoint("etcd", "--data-dir=/tmp/etcd")
                    .withCmd(
                            "--listen-client-urls=http://0.0.0.0:" + PORT,
                            "--advertise-client-urls=http://" + node + ":" + PORT);
        }
    }

    @Test
    void it_serves_is_killed_and_comes_back() {
        SystemUnderTest system =
                Systems.of("etcd", node -> new Etcd()).ports(Ports.client(PORT)).build();
        assertThat(system).isInstanceOf(Killable.class);
        try (Cluster cluster = Containerized.provider().provide("guests", 2, system.ports())) {
            cluster.each(cluster.nodes(), node -> system.start(node, cluster, NONE, true));
            assertThat(until(() ->
                            system.recovered(cluster, Duration.ofSeconds(1)).isEmpty()))
                    .isTrue();

            Node node = cluster.node("n1");
            Process first = system.process(node).orElseThrow();
            node.shell().exec("kill", "-KILL", Long.toString(first.pid())).orThrow();
            assertThat(until(() -> system.process(node).isEmpty())).isTrue();
            assertThat(system.process(cluster.node("n2"))).isPresent();

            system.start(node, cluster, NONE, false);
            assertThat(until(() -> system.ready(node))).isTrue();
            assertThat(system.process(node)).isPresent().isNotEqualTo(first);
        }
    }

    private boolean until(java.util.function.BooleanSupplier condition) {
        return Await.until(clock, Duration.ofSeconds(20), Duration.ofMillis(50), condition);
    }
}
