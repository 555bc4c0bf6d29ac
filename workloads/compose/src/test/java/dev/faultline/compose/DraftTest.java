package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftTest {
    @TempDir
    Path folder;

    private String section(String services) throws IOException {
        return marked(services).replaceAll("(?<=\\S)  # Guess: .*", "");
    }

    private String marked(String services) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), services);
        return Section.addTo(file, "compose.yaml", Map.of()).replaceFirst(SmallProject.TESTS, "");
    }

    @Test
    void only_what_the_files_state_has_no_mark() throws IOException {
        Files.writeString(folder.resolve("lb.conf"), "upstream all {\nserver app1:81;\nserver app2:81;\n}\n");

        String section = marked("""
            services:
              lb: {image: nginx, volumes: ["./lb.conf:/etc/nginx/nginx.conf"]}
              app1: &app {image: shop, depends_on: [etcd1]}
              app2: *app
              etcd1: &etcd {image: etcd, volumes: [/data]}
              etcd2: *etcd
            """);

        assertThat(section.replaceAll("(?m)^ *# (?:Guess|To do): .*\n.*|.*#.*", "")
                        .lines()
                        .map(String::strip))
                .filteredOn(line -> line.contains(": "))
                .containsExactly("nodes: [lb]", "calls: [app]", "nodes: [app1, app2]", "port: 81");
    }

    @Test
    void an_indented_file_gets_an_indented_section() throws IOException {
        section("  services:\n    db: {image: redis}\n");

        assertThat(folder.resolve("compose.yaml")).content().contains("\n  x-faultline:\n");
    }

    @Test
    void nodes_are_those_that_are_tested_and_not_those_that_help() throws IOException {
        String section = section("""
            services:
              etcd1: {image: patroni}
              etcd2: {image: patroni}
              haproxy: {image: patroni}
              db1: {image: patroni, volumes: ["one:/var/lib/postgresql/data", "./conf:/etc/patroni"]}
              db2: {image: patroni, volumes: ["two:/var/lib/postgresql/data/", "./init:/docker-entrypoint-initdb.d"]}
              pgadmin: {image: pgadmin4}
            volumes: {one: , two: }
            """);

        assertThat(section)
                .contains("nodes: [db1, db2]\n", "port: 5432\n", "data: /var/lib/postgresql/data\n")
                .contains("leader: {url: \"http://{host}:8008/leader\"}\n");
    }

    @Test
    void what_prepares_something_and_ends_is_no_node() throws IOException {
        assertThat(section("""
            services:
              first: {image: cockroachdb/cockroach:v24, command: cert create-ca}
              roach-init: {image: cockroachdb/cockroach:v24, command: init}
              roach1: {image: cockroachdb/cockroach:v24, depends_on: {first: {condition: service_completed_successfully}}, command: start --certs-dir=/c}
              roach2: {image: cockroachdb/cockroach:v24}
            """))
                .contains("nodes: [roach1, roach2]\n")
                .contains("# To do: add the connection settings that the server requires, such as");
    }

    @Test
    void of_an_unknown_product_the_services_with_one_image_and_one_port_are_nodes() throws IOException {
        assertThat(section("""
            services:
              zero: {image: acme/graph, expose: [5080]}
              alpha1: {image: acme/graph, expose: [7080, 9080]}
              alpha2: {image: acme/graph, expose: [7080, 9080]}
              site: {image: site, expose: [80]}
            """))
                .contains("nodes: [alpha1, alpha2]\n", "port: 7080\n")
                .contains("# Fill in your client: a command as a list of strings")
                .contains("client: [./my-client, \"{host}\", \"{port}\"]\n");
    }

    @Test
    void each_node_gets_the_port_that_it_listens_on() throws IOException {
        assertThat(section("""
            services:
              kafka1: {image: apache/kafka, expose: [9092]}
              kafka2: {image: apache/kafka, expose: [9093], environment: {KAFKA_LISTENERS: "PLAINTEXT://:9093"}}
              kafka-ui: {image: kafka-ui, expose: [8080]}
            """))
                .contains(
                        "nodes: [kafka1, kafka2]\n", "port: {kafka1: 9092, kafka2: 9093}\n", "options: {brokers: 2}\n");
    }

    @Test
    void tools_and_scripts_with_the_name_of_the_product_are_not_nodes() throws IOException {
        assertThat(section("""
            services:
              kafka: {image: apache/kafka}
              viewer: {image: acme/kafka-map, depends_on: [kafka]}
              topics: {image: apache/kafka, command: /setup.sh, depends_on: [kafka]}
            """)).contains("nodes: [kafka]\n", "run without faults: viewer, topics.\n");
    }

    @Test
    void a_port_that_only_people_use_is_not_the_one_of_clients() throws IOException {
        String doubt = "Guess: this is the port that serves requests.";

        assertThat(section("services: {mq: {image: 'rabbitmq:4-management', ports: ['8080:15672']}}"))
                .contains("port: 5672\n")
                .doesNotContain(doubt);
        assertThat(section("services: {mq: {image: 'rabbitmq:4', environment: {PORT: 5800}, expose: [5800]}}"))
                .contains("port: 5800\n", doubt);
    }

    @Test
    void a_directory_whose_name_begins_with_etc_can_hold_data() throws IOException {
        assertThat(section("services: {etcd: {image: etcd, volumes: [/etcd-data, /etc/data]}}"))
                .contains("data: /etcd-data\n");
    }

    @Test
    void redis_is_one_primary_or_something_that_fails_over_or_a_cluster() throws IOException {
        String two = "services: {a: {image: redis, command: redis-server --requirepass pw}, b: {image: redis}";

        assertThat(section(two + "}"))
                .contains(
                        "nodes: [a, b]\n",
                        "client: redis://:pw@{host}:{port}\n",
                        "while either node is down",
                        "quorum: majority\n");
        assertThat(section(two + ", redis-sentinel: {image: redis}}")).contains("nodes: [a, b]\n", "quorum: 1\n");
        assertThat(section(two + ", once: {image: redis, command: redis-cli --cluster create a b}}"))
                .contains("client: [./my-client", "# Guess: the shards have no replicas", "quorum: all\n");
    }
}
