package dev.faultline.harness.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Containerized;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.containers.wait.strategy.WaitAllStrategy;
import org.testcontainers.containers.wait.strategy.WaitStrategy;
import org.testcontainers.images.builder.Transferable;

/** A container as a user of Testcontainers describes it, on nodes. */
@ExtendWith(Containerized.class)
@Tag("slow")
class ContainerSystemIT {
    private static final int PORT = 2379;
    private static final Options NONE = Options.resolve(List.of(), Map.of());

    /** It needs all that it is given: a file, a variable, its command and a folder. */
    private static final String START = """
        #!/bin/sh
        set -eu
        cd "$WHERE"
        test "$(pwd)" = /scratch
        exec etcd --data-dir=/scratch/etcd "$@"
        """;

    enum Until {
        HTTP(Wait.forHttp("/health").forPort(PORT).forResponsePredicate(body -> body.contains("true"))),
        LOG(Wait.forLogMessage(".*ready to serve client requests.*", 1)),
        COMMAND(Wait.forSuccessfulCommand("etcdctl endpoint health")),
        ALL(new WaitAllStrategy().withStrategy(Wait.forListeningPort()).withStrategy(Wait.forHttp("/version")));

        private final WaitStrategy strategy;

        Until(WaitStrategy strategy) {
            this.strategy = strategy;
        }
    }

    private static GenericContainer<?> etcd(Until until) {
        return new GenericContainer<>(Containerized.nodeImage())
                .withExposedPorts(PORT)
                .withEnv("WHERE", "/scratch")
                .withTmpFs(Map.of("/scratch", "rw"))
                .withCopyToContainer(Transferable.of(START, 0755), "/start")
                .withCreateContainerCmdModifier(command -> command.withEntrypoint("/start"))
                .waitingFor(until.strategy);
    }

    private static void name(GenericContainer<?> container, Node node, Cluster cluster) {
        container.withCommand(
                "--name=" + node + "-of-" + cluster.nodes().size(),
                "--listen-client-urls=http://0.0.0.0:" + PORT,
                "--advertise-client-urls=http://" + node + ":" + PORT);
    }

    @ParameterizedTest
    @EnumSource(names = "LOG", mode = EnumSource.Mode.EXCLUDE)
    void the_other_wait_strategies_work_too(Until until) throws Exception {
        it_serves_when_its_wait_strategy_says_so_also_after_a_kill(until);
    }

    @ParameterizedTest
    @EnumSource(names = "LOG")
    void it_serves_when_its_wait_strategy_says_so_also_after_a_kill(Until until) throws Exception {
        SystemUnderTest system =
                Systems.of(() -> etcd(until), ContainerSystemIT::name).build();
        try (Cluster cluster = Containerized.provider().provide("containers", 2, system.ports())) {
            assertThat(system.ready(cluster.node("n1"))).isFalse();
            cluster.each(cluster.nodes(), node -> system.start(node, cluster, NONE, true));
            assertThat(soon(() ->
                            system.recovered(cluster, Duration.ofSeconds(1)).isEmpty()))
                    .isTrue();
            assertThat(members(cluster.node("n2"))).contains("\"n2-of-2\"");

            Node node = cluster.node("n1");
            long first = system.process(node).orElseThrow().pid();
            node.shell().exec("kill", "-KILL", Long.toString(first)).orThrow();
            assertThat(soon(() -> !system.ready(node))).isTrue();
            system.start(node, cluster, NONE, false);
            assertThat(soon(() -> system.ready(node))).isTrue();
        }
    }

    private static String members(Node node) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://" + node.endpoint(PORT) + "/v3/cluster/member/list"))
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofString()).body();
    }

    private static boolean soon(BooleanSupplier condition) {
        return Await.until(Clock.system(), Duration.ofSeconds(20), Duration.ofMillis(50), condition);
    }
}
