package dev.faultline.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.LeaderElections;
import dev.faultline.harness.client.Locks;
import dev.faultline.harness.client.MessageLogs;
import dev.faultline.harness.client.OneTimeWatches;
import dev.faultline.harness.client.Permissions;
import dev.faultline.harness.client.Queues;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.Watches;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.option.Option;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ClientKindsTest {
    private static final Ports PORTS = Ports.client(7000);

    static Stream<Arguments> kinds() {
        Set<Class<?>> coordination = Set.of(
                Registers.Offered.class,
                Sets.Offered.class,
                Locks.Offered.class,
                Queues.Offered.class,
                LeaderElections.Offered.class,
                Transactions.Offered.class);
        Set<Class<?>> redis = Set.of(
                Registers.Offered.class, Sets.Offered.class, Transactions.Offered.class, Permissions.Offered.class);
        return Stream.of(
                Arguments.of("redis://{host}:{port}", redis, List.of("reads", "durability", "isolation")),
                Arguments.of(
                        "redis://:made-up-password@{host}:{port}/3",
                        redis,
                        List.of("reads", "durability", "isolation")),
                Arguments.of(
                        "etcd://{host}:{port}",
                        Stream.concat(
                                        coordination.stream(),
                                        Stream.of(Watches.Offered.class, Permissions.Offered.class))
                                .collect(Collectors.toSet()),
                        List.of("reads", "isolation", "lock-by")),
                Arguments.of(
                        "zookeeper://{host}:{port}",
                        Stream.concat(coordination.stream(), Stream.of(OneTimeWatches.Offered.class))
                                .collect(Collectors.toSet()),
                        List.of("reads", "isolation")),
                Arguments.of(
                        "jdbc:postgresql://{host}:{port}/db?user=me",
                        Set.of(Registers.Offered.class, Sets.Offered.class, Transactions.Offered.class),
                        List.of("isolation")),
                Arguments.of(
                        "mongodb://{host}:{port}",
                        Set.of(Registers.Offered.class, Sets.Offered.class, Transactions.Offered.class),
                        List.of("write-concern", "read-concern", "isolation")),
                Arguments.of(
                        "nats://{host}:4222",
                        Set.of(Registers.Offered.class, Sets.Offered.class, BrokerQueues.Offered.class),
                        List.of("reads", "replicas")),
                Arguments.of(
                        "kafka://{host}:{port}",
                        Set.of(MessageLogs.Offered.class, BrokerQueues.Offered.class),
                        List.of("acks", "retries", "isolation", "group-protocol", "offset-reset", "brokers")),
                Arguments.of(List.of("sh", "-c", "cat", "{host}"), Set.of(TakesOperations.class), List.of()));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void a_setting_says_what_clients_offer(Object setting, Set<Class<?>> services, List<String> options) {
        ClientKind kind = ClientKinds.of(setting, PORTS, Path.of(""));
        assertThat(kind.services()).isEqualTo(services);
        assertThat(kind.services()).allMatch(service -> service.isInstance(kind.offered()));
        assertThat(kind.options()).extracting(Option::name).isEqualTo(options);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(null, "is missing (allowed: etcd://{host}:{port}, "),
                Arguments.of(7, "must be a string, a list or a mapping, not 7 (allowed: "),
                Arguments.of("./client {host}", "\"./client {host}\" is not a known kind of client (allowed: "),
                Arguments.of("redis://localhost:1", "\"redis://localhost:1\" is the same address for every node"),
                Arguments.of(
                        "redis:{host}", "\"redis:{host}\" must have the form redis://user:password@{host}:{port}/0"),
                Arguments.of("redis://{host}:{prot}", "\"redis://{host}:{prot}\" must have the form redis://"),
                Arguments.of("etcd://{host}", "\"etcd://{host}\" must have the form etcd://{host}:{port}"),
                Arguments.of(
                        "jdbc:nosuch://{host}:{port}/db", "no JDBC driver on the class path accepts \"jdbc:nosuch:"),
                Arguments.of(
                        "mongodb://{host}:{port}/?w=0",
                        "\"mongodb://{host}:{port}/?w=0\" must have the form mongodb://{host}:{port}"),
                Arguments.of(List.of(), "the list is empty (allowed: "),
                Arguments.of(List.of(""), "no program \"\" on the PATH"),
                Arguments.of(
                        List.of("no-such-client"),
                        "no program \"no-such-client\" on the PATH (for a program of your own, give"),
                Arguments.of(
                        List.of("./no-such-client"), Path.of("no-such-client").toAbsolutePath() + " does not exist"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void a_mistake_is_told_in_one_line_that_names_the_field(Object setting, String message) {
        assertThatThrownBy(() -> ClientKinds.of(setting, PORTS, Path.of("")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("client: " + message)
                .message()
                .doesNotContain("\n");
    }

    @Test
    void a_scheme_that_is_not_on_the_class_path_is_refused_with_the_module_to_add() {
        assertThatThrownBy(() -> ClientKinds.of("acme://{host}:1"))
                .hasMessageContainingAll("etcd://{host}:{port}", "dev.faultline:faultline-acme)");
    }

    @Test
    void a_program_that_may_not_be_run_is_told_with_what_helps(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("client"), "#!/bin/sh\n");
        assertThatThrownBy(() -> ClientKinds.of(List.of("./client"), PORTS, folder))
                .hasMessage("client: " + folder.resolve("client") + " is not executable (chmod +x)");
    }
}
