package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.Topology.Member;
import dev.faultline.harness.image.Systems;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5", "n6");
    private static final String FILE = """
            services:
              db1: {image: db, labels: [faultline.zone=a]}
              db2: {image: db}
              app: {image: app, expose: [8080], deploy: {replicas: 2}}
              lb: {image: lb, ports: ["80:8000"]}
              worker: {image: worker}
              metrics: {image: metrics}
            x-faultline:
              client: [cat]
              entry: lb
              groups:
                lb: {calls: [app]}
                app: {calls: [db]}
                db: {nodes: [db1, db2], port: {db1: 7001, db2: 7002}, leader: is-primary, data: /data}
                worker: {}
            """;

    @TempDir
    Path folder;

    private SystemUnderTest read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        return ComposeSystem.read(file, "compose.yaml", Map.of()).system();
    }

    @Test
    void each_node_has_its_service_its_group_and_its_own_ports() throws IOException {
        Topology topology = read(FILE).topology(NODES);

        assertThat(topology.entry()).containsExactly("n5");
        assertThat(topology.members())
                .containsExactly(
                        new Member("n1", "db1", "db1", "a", Ports.client(7001).peer(7001)),
                        new Member("n2", "db2", "db2", null, Ports.client(7002).peer(7002)),
                        new Member("n3", "app", "app", null, Ports.client(8080).peer(8080)),
                        new Member(
                                "n4", "app-2", "app", null, Ports.client(8080).peer(8080)),
                        new Member("n5", "lb", "lb", null, Ports.client(8000).peer(8000)),
                        new Member("n6", "worker", "worker", null, new Ports(List.of(), List.of())));
        assertThat(topology.groups())
                .contains(
                        new Topology.Group("app", List.of("n3", "n4"), 1, List.of("db"), false, false),
                        new Topology.Group("db", List.of("n1", "n2"), 2, List.of(), true, true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            entry: lb                     | x-entry: lb    | entry is missing
            entry: lb                     | entry: metrics | must be a group or a service that is a node
            entry: lb                     | entry: worker  | clients connect to worker, so it needs a port
            entry: lb                     | quorum: all    | belongs in each group
            calls: [db]                   | calls: [cache] | must be another group (lb, db, worker)
            port: {db1: 7001, db2: 7002}, | ''             | port is missing
            {calls: [db]}                 | {quorum: 3}    | quorum
            [db1, db2]                    | [db1, app]     | app is already in the group app
            """)
    void a_mistake_is_refused_with_its_place(String right, String wrong, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read(FILE.replace(right, wrong)))
                .withMessageStartingWith("compose.yaml:")
                .withMessageContaining(message);
    }

    @Test
    void in_java_two_members_without_a_leader_need_only_one() {
        Supplier<Systems> image = () -> Systems.image("any").ports(Ports.client(80));
        SystemUnderTest system = Systems.ofGroups("shop")
                .group("two", 2, image.get())
                .group("three", 3, image.get())
                .group("all", 2, image.get().quorum(n -> n))
                .entry("two")
                .build();

        assertThat(system.topology(List.of("n1", "n2", "n3", "n4", "n5", "n6", "n7"))
                        .groups())
                .extracting(Topology.Group::quorum)
                .containsExactly(1, 2, 2);
    }

    @Test
    void groups_in_java_are_numbered_in_their_order() {
        Systems shop = Systems.ofGroups("shop")
                .group("lb", 1, Systems.image("lb").ports(Ports.client(80)).calls("app"))
                .group("app", 2, Systems.image("app").ports(Ports.client(8080)));
        assertThatIllegalArgumentException().isThrownBy(shop::build).withMessageStartingWith("entry: is missing");

        SystemUnderTest system = shop.entry("app").build();

        assertThat(system.topology(NODES.subList(0, 3)).entry()).containsExactly("n2", "n3");
        assertThat(system.ports().client()).containsExactly(8080, 80);
        assertThat(system.hostSettings("n3").aliases()).contains("app", "app-2");
    }

    @Test
    void a_label_file_gives_the_zone_unless_labels_does() throws IOException {
        Files.writeString(folder.resolve("db.labels"), "# placement\nfaultline.zone=b\n");
        Topology topology = read(FILE.replace("image: db", "image: db, label_file: db.labels"))
                .topology(NODES);
        assertThat(topology.members()).extracting(Member::zone).startsWith("a", "b", null);
    }
}
