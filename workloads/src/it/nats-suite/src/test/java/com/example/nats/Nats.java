package com.example.nats;

import static java.util.stream.Collectors.joining;

import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.image.LeaderFinder;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.system.SystemSource;
import dev.faultline.harness.system.SystemUnderTest;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/** NATS with JetStream: a server on every node, one stream replicated to all of them. */
public final class Nats implements SystemSource {
    private static final String IMAGE = System.getProperty("nats.image", "nats:2.12");

    static final SystemUnderTest SYSTEM = Systems.of(
                    () -> new GenericContainer<>(IMAGE)
                            .withExposedPorts(4222, 8222)
                            .waitingFor(Wait.forHttp("/healthz").forPort(8222)),
                    (server, node, cluster) ->
                            server.withCommand(("--name %s --jetstream --store_dir /data --http_port 8222"
                                            + " --cluster_name nats --cluster nats://0.0.0.0:6222 --routes %s")
                                    .formatted(
                                            node.name(),
                                            cluster.names().stream()
                                                    .map(name -> "nats://" + name + ":6222")
                                                    .collect(joining(",")))))
            .name("nats")
            .ports(Ports.client(4222, 8222).peer(6222))
            .data("/data")
            .options(
                    Option.oneOf("reads", "who answers: the stream's leader, or any replica", "leader", "direct"),
                    Option.number("max-messages", "how many messages the stream keeps, or -1 for all", -1, -1))
            .once(NatsClient::makeStream)
            .leader(LeaderFinder.told(NatsClient::streamLeader))
            .client(Registers.Offered.class, (node, options, timeout) -> new NatsClient(node, timeout))
            .client(TakesOperations.class, (node, options, timeout, log) -> new NatsClient(node, timeout))
            .build();

    @Override
    public SystemUnderTest system() {
        return SYSTEM;
    }
}
