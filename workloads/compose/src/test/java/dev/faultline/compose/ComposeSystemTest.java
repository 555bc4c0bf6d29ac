package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.HasDisk;
import dev.faultline.harness.system.HasLeader;
import dev.faultline.harness.system.NodeRange;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.capability.PullsImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComposeSystemTest {
    private static final String REDIS = """
        name: shop
        services:
          primary:
            image: redis:${TAG:-7}
            container_name: the-primary
          replica:
            image: redis:7
            hostname: follower
            networks: {default: {aliases: [reader]}}
            sysctls: {net.core.somaxconn: 1024, kernel.shmmax: 1}
            deploy: {replicas: 2}
          metrics:
            image: exporter
        x-faultline:
          nodes: [primary, replica]
          client: redis://{host}:{port}
          port: 6379
        """;

    @TempDir
    Path folder;

    private SystemUnderTest read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        return ComposeSystem.read(file, "compose.yaml", Map.of("TAG", "6")).system();
    }

    @Test
    void services_and_their_replicas_are_nodes() throws IOException {
        SystemUnderTest system = read(REDIS);

        assertThat(system.name()).isEqualTo("shop");
        assertThat(system.nodes()).isEqualTo(new NodeRange(3, 3, 3));
        assertThat(system.ports().client()).containsExactly(6379);
        assertThat(system).isInstanceOf(Registers.Offered.class).isNotInstanceOfAny(HasLeader.class, HasDisk.class);
        assertThat(system.origin().orElseThrow().word()).isEqualTo("compose.yaml");
        assertThat(system.origin().orElseThrow().text()).contains("redis:6");
    }

    @Test
    void nodes_answer_to_the_names_that_services_have_in_compose() throws IOException {
        SystemUnderTest system = read(REDIS);

        assertThat(system.hostSettings("n1").aliases()).containsExactly("primary", "shop-primary-1", "the-primary");
        assertThat(system.hostSettings("n3").aliases()).containsExactly("replica", "shop-replica-2", "reader");
        assertThat(system.hostSettings("n3").hostname()).isEqualTo("follower");
        assertThat(system.hostSettings("n3").sysctls()).isEqualTo(Map.of("net.core.somaxconn", "1024"));
    }

    /** A public file of a NATS cluster has js1 to js3, and then n1 to n3. */
    @Test
    void nodes_answer_to_no_name_that_another_service_has() throws IOException {
        SystemUnderTest system = read("""
            name: shop
            services: {js1: {image: nats}, n1: {image: nats}}
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """);

        assertThat(system.hostSettings("n1").aliases()).containsExactly("js1", "shop-js1-1");
        assertThat(system.hostSettings("n1").hostname()).isEqualTo("js1");
        assertThat(system.hostSettings("n2").aliases()).startsWith("n1");
    }

    @Test
    void one_service_with_replicas_can_have_any_number_of_nodes() throws IOException {
        SystemUnderTest system = read("""
            services: {db: {image: db, expose: [7000], deploy: {replicas: 3}}}
            x-faultline: {client: "redis://{host}:{port}", leader: ["true"], data: /data, options: {reads: any}}
            """);

        assertThat(system.nodes()).isEqualTo(new NodeRange(1, 20, 3));
        assertThat(system).isInstanceOf(HasLeader.class).isInstanceOf(HasDisk.class);
        assertThat(system.options())
                .anySatisfy(option ->
                        assertThat(List.of(option.name(), option.preset())).containsExactly("reads", "any"));
    }

    @Test
    void the_port_at_which_nodes_say_who_leads_is_dialled_from_here_too() throws IOException {
        SystemUnderTest system = read(REDIS + "  leader: {url: \"http://{host}:8008/leader\"}\n");

        assertThat(system.ports().client()).containsExactly(6379, 8008);
    }

    @Test
    void the_section_sets_the_limits_of_start_and_restart() throws IOException {
        SystemUnderTest system = read(REDIS + "  starts-within: 5m\n  restarts-within: 1m30s\n");

        assertThat(system.startsWithin()).hasMinutes(5);
        assertThat(system.restartsWithin()).hasSeconds(90);
    }

    @Test
    void the_section_sets_how_long_an_operation_may_take_to_count_as_up() throws IOException {
        assertThat(read(REDIS).slowAfter()).hasSeconds(1);
        assertThat(read(REDIS + "  slow-after: 250ms\n").slowAfter()).hasMillis(250);
    }

    @Test
    void the_section_states_the_rate_the_timeout_and_the_recovery_time() throws IOException {
        SystemUnderTest system = read(REDIS + "  rate: 2.5\n  op-timeout: 5s\n  recovery-time: 180\n");

        assertThat(system.usualRate()).hasValue(2.5);
        assertThat(system.usualOpTimeout().orElseThrow()).hasSeconds(5);
        assertThat(system.usualRecoveryTime().orElseThrow()).hasMinutes(3);
        assertThat(read(REDIS).usualRate()).isEmpty();
        assertThatThrownBy(() -> read(REDIS + "  rate: 0\n"))
                .hasMessageEndingWith(
                        "x-faultline.rate: must be more than 0 and at most 1000000 operations a second, not 0");
    }

    @Test
    void some_systems_serve_only_while_all_nodes_do() throws IOException {
        assertThat(read(REDIS).quorum(3)).isEqualTo(2);
        assertThat(read(REDIS + "  quorum: all\n").quorum(3)).isEqualTo(3);
    }

    @Test
    void standbys_and_shards_exist_only_where_they_are_declared() throws IOException {
        Options none = Options.resolve(List.of(), Map.of());
        List<String> nodes = List.of("n1", "n2");
        SystemUnderTest declared = read(REDIS + "  standbys: 1\n  sharded: true\n");

        assertThat(declared.standbys(nodes, none)).hasValue(1);
        assertThat(declared.sharded(nodes, none)).isTrue();
        assertThat(read(REDIS).standbys(nodes, none)).isEmpty();
        assertThat(read(REDIS).sharded(nodes, none)).isFalse();
        assertThatThrownBy(() -> read(REDIS + "  standbys: 9\n"))
                .hasMessageContaining("x-faultline.standbys: must be a whole number, 0 to ");
    }

    @Test
    void a_volume_may_be_a_folder_of_this_machine() throws IOException {
        String file = """
            services: {db: {image: db, volumes: ['conf:/etc/db:ro']}}
            volumes: {conf: {driver_opts: {type: none, o: bind, device: ./conf}}}
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """;
        assertThatThrownBy(() -> read(file)).hasMessageContaining("path not found: " + folder.resolve("conf"));

        Files.createDirectory(folder.resolve("conf"));
        assertThat(read(file)).isNotNull();
    }

    @Test
    void a_service_takes_over_what_another_says() throws IOException {
        SystemUnderTest system = read("""
            services:
              db: {extends: base, container_name: two, expose: [2]}
              base: {image: db, container_name: one, expose: [1], command: [a, b]}
            x-faultline: {nodes: db, client: "redis://{host}:{port}", port: 1}
            """);

        assertThat(system.ports().peer()).containsExactly(2);
        assertThat(system.hostSettings("n1").aliases()).endsWith("two").doesNotContain("one");
    }

    @Test
    void what_stands_in_the_override_file_counts_before_the_file_beside_it() throws IOException {
        Files.writeString(
                folder.resolve("compose.override.yaml"),
                "services: {db: {container_name: two, expose: [2]}, more: {image: more}}");
        SystemUnderTest system = read("""
            services: {db: {image: db, container_name: one, expose: [1]}}
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """);

        assertThat(system.nodes().preset()).isEqualTo(2);
        assertThat(system.ports().peer()).containsExactly(2);
        assertThat(system.hostSettings("n1").aliases()).endsWith("two").doesNotContain("one");
        assertThat(system.origin().orElseThrow().word()).isEqualTo("compose.yaml");
    }

    @Test
    void several_files_with_commas_between_them_are_one_system() throws IOException {
        Files.writeString(
                folder.resolve("db.yaml"),
                "services: {db: {image: db}}\nx-faultline: {client: 'redis://{host}:{port}', port: 1}");
        Files.writeString(folder.resolve("prod.yaml"), "services:\n  db: {container_name: prod, expose: [many]}");
        Path both = folder.resolve("db.yaml,prod.yaml");

        assertThatThrownBy(() -> ComposeSystem.read(both, "sub/db.yaml,prod.yaml", Map.of()))
                .hasMessageStartingWith("sub/prod.yaml:2: services.db.expose[0]: must be a port");

        Files.writeString(folder.resolve("prod.yaml"), "services: {db: {container_name: prod}}");
        SystemUnderTest system =
                ComposeSystem.read(both, "sub/db.yaml,prod.yaml", Map.of()).system();
        assertThat(system.hostSettings("n1").aliases()).endsWith("prod");
        assertThat(system.origin().orElseThrow().word()).isEqualTo("sub/db.yaml,sub/prod.yaml");
    }

    @Test
    void a_file_can_refer_to_the_name_of_its_project_and_to_its_folder() throws IOException {
        Files.createDirectory(folder.resolve("conf"));
        String file = """
            name: shop-${TAG}
            services: {db: {image: db, container_name: "${COMPOSE_PROJECT_NAME}-db", volumes: ["${PWD}/conf:/c:ro"]}}
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """;
        assertThat(read(file).hostSettings("n1").aliases()).contains("shop-6-db");

        Files.writeString(folder.resolve(".env"), "COMPOSE_PROJECT_NAME=other");
        assertThat(read(file).name()).isEqualTo("other");
    }

    @Test
    void the_engine_gets_the_content_of_a_seccomp_profile() throws IOException {
        String text =
                "services: {db: {image: db, security_opt: ['seccomp:p.json', seccomp=unconfined, 'label:disable']}}";
        assertThatThrownBy(() -> read(text)).hasMessageContaining("security_opt[0]: file not found");

        Files.writeString(folder.resolve("p.json"), "{}");
        ComposeFile file =
                ComposeFile.read(SourceFiles.of(folder.resolve("compose.yaml"), "compose.yaml", Map.of()), Map.of());
        assertThat(ContainerView.container(file.services().get("db")).get("SecurityOpt"))
                .hasToString("[\"seccomp={}\",\"seccomp=unconfined\",\"label:disable\"]");
    }

    @Test
    void a_complaint_names_the_variable_that_was_left_empty_there() {
        assertThatThrownBy(() -> read("services:\n  db:\n    image: ${IMAGE}\n    user: ${ANY}\n"))
                .hasMessage("compose.yaml:3: services.db.image: \"\" is not a valid image name (no value: IMAGE)");
    }

    @Test
    void a_file_of_the_first_version_of_compose_is_told_how_to_be_one_of_today() {
        assertThatThrownBy(() -> read("db:\n  image: db\n"))
                .hasMessage("compose.yaml:1: db: looks like a service: put all services under services:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "platform: linux/amd64",
                "pull_policy: every_12h",
                "deploy: {mode: global, resources: {reservations: {cpus: 1, memory: 1g}}}",
                "restart: on-failure:3",
                "cpu_quota: 50000",
                "volumes: ['/data:/data:rw,private']",
                "depends_on: {metrics: {condition: service_started, required: false}}",
                "build: {context: ., dockerfile_inline: FROM scratch, cache_from: [db], tags: [db:1]}",
            })
    void what_public_files_say_is_taken(String setting) throws IOException {
        assertThat(read("""
            services:
              db:
                image: db
                %s
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """.formatted(setting))).isNotNull();
    }

    @Test
    void a_large_file_may_have_hundreds_of_aliases() throws IOException {
        String services = IntStream.range(0, 200)
                .mapToObj(number -> "  db" + number + ": {<<: *db, profiles: [many]}\n")
                .collect(Collectors.joining());

        assertThat(read("x-db: &db {image: db}\nservices:\n  db: *db\n" + services
                        + "x-faultline: {client: 'redis://{host}:{port}', port: 1}\n"))
                .isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restart: sometimes            | 4: services.db.restart: must be no, always, unless-stopped or"
                        + " on-failure",
                "gpus: all                     | 4: services.db.gpus: is not supported: remove it if the system can run without it",
                "deploy: {resources: {reservations: {devices: [{capabilities: [gpu]}]}}} | 4:"
                        + " services.db.deploy.resources.reservations.devices: is not supported",
                "build: {secrets: [a]}         | 4: services.db.build.secrets: is not supported: build the image with docker compose build",
                "pre_start: [{command: a}]     | 4: services.db.pre_start: is not supported: use x-faultline.once for",
                "pull_policy: sometimes        | 4: services.db.pull_policy: \"sometimes\" is not allowed (missing,"
                        + " always",
                "volumes: [':/data']           | 4: services.db.volumes[0]: must be a mount such as data:/var/lib/data",
                "network_mode: host            | 4: services.db.network_mode: is not supported: fault injection needs a separate network",
                "volumes: [{type: volume, target: /d, volume: {subpath: a}}] | 4: services.db.volumes[0].volume.subpath: is not supported",
                "volumes: [{type: image, source: a, target: /d, image: {subpath: a}}] | 4: services.db.volumes[0].type: image is not supported",
                "networks: {default: {interface_name: a}} | 4: services.db.networks.default.interface_name: is not supported",
                "pid: host                     | 4: services.db.pid: is not supported: fault injection needs separate namespaces",
                "userns_mode: host             | 4: services.db.userns_mode: is not supported",
                "links: [db]                   | 2: services.db: depends on itself",
                "enviroment: {A: 1}            | 4: services.db.enviroment: no setting \"enviroment\". Did you mean"
                        + " environment?",
                "ports: [http]                 | 4: services.db.ports[0]: must be a port such as",
                "depends_on: [other]           | 4: services.db.depends_on[0]: there is no service named other (db)",
                "depends_on: [db]              | 2: services.db: depends on itself: db",
                "volumes: ['data:/data']       | 4: services.db.volumes[0]: volume data is not declared in the top-level volumes",
                "volumes: ['./none:/data:ro']  | 4: services.db.volumes[0]: path not found ",
                "deploy: {replicas: many}      | 4: services.db.deploy.replicas: must be a whole number, 0 to 20",
                "mem_limit: lots               | 4: services.db.mem_limit: must be an amount of memory such as 512m",
                "cap_add: [FLY]                | 4: services.db.cap_add[0]: \"FLY\" is not a Linux capability",
                "healthcheck: {test: [curl]}   | 4: services.db.healthcheck.test: must be a string, or a list that"
                        + " begins with",
                "command: \"a 'b\"             | 4: services.db.command: is missing a closing '",
                "env_file: none.env            | 4: services.db.env_file: file not found: ",
                "networks: {a: {ipv4_address: 10.0.0.2}} | 4: services.db.networks.a.ipv4_address: needs the subnet of its network",
            })
    void what_is_not_taken_is_told_by_name_and_line(String setting, String complaint) {
        assertThatThrownBy(() -> read("""
            services:
              db:
                image: db
                %s
            x-faultline: {client: "redis://{host}:{port}", port: 1}
            """.formatted(setting)))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .startsWith("compose.yaml:" + complaint)
                .hasLineCount(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "client: redis://{host}:{port}          | 3: x-faultline: port is missing",
                "port: 1                                | 3: x-faultline: client is missing",
                "{port: 1, client: 'couchdb://{host}'}   | x-faultline.client: \"couchdb://{host}\" is not a known kind of client",
                "{port: 1, client: 'redis://a:1'}       | x-faultline.client: ",
                "{port: 0, client: 'redis://{host}:1'}  | x-faultline.port: must be a whole number, 1 to 65535",
                "{prot: 1}                              | x-faultline.prot: no setting \"prot\". Did you mean port?",
                "{nodes: cache}                         | x-faultline.nodes: there is no service named cache (db)",
                "{port: 1, client: 'redis://{host}:1', quorum: most}        | x-faultline.quorum: must be majority,"
                        + " all or a number",
                "{port: 1, client: 'redis://{host}:1', data: tmp}            | x-faultline.data: must be an absolute"
                        + " path",
                "{port: 1, client: 'redis://{host}:1', once: {service: db}}  | x-faultline.once.service: must be a service that is not a node",
                "{port: 1, client: 'redis://{host}:1', options: {raeds: any}} | x-faultline.options.raeds: no option"
                        + " \"raeds\". Did you mean reads?",
                "{port: 1, client: 'redis://{host}:1', leader: {url: a}}     | x-faultline.leader.url: must be a URL such as",
                "{port: 1, client: 'redis://{host}:1', starts-within: 0s}    | x-faultline.starts-within: must be from"
                        + " 1ms to 24h",
                "{port: 1, client: 'redis://{host}:1', leader-timeout: soon} | x-faultline.leader-timeout: must be a duration",
            })
    void what_is_wrong_in_the_section_is_told_by_name_and_line(String section, String complaint) {
        assertThatThrownBy(() -> read("services:\n  db: {image: db}\nx-faultline:\n  " + section + "\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .message()
                .startsWith("compose.yaml:")
                .contains(complaint)
                .hasLineCount(1);
    }

    @Test
    void a_file_without_the_section_gets_one() throws IOException {
        String services = "services:\r\n  db:\r\n    image: acme/redis:7";
        assertThatThrownBy(() -> read(services)).hasMessageContaining("x-faultline is missing");

        Section.addTo(folder.resolve("compose.yaml"), "compose.yaml", Map.of());

        String text = Files.readString(folder.resolve("compose.yaml"));
        assertThat(text).startsWith(services + "\r\n\r\nx-faultline:\r\n");
        assertThat(read(text)).isInstanceOf(Registers.Offered.class);
    }

    @Test
    void the_section_has_the_credentials_of_the_services_and_no_secret_that_is_kept_elsewhere() throws IOException {
        withoutSection("""
            services:
              app: {build: ., depends_on: [db]}
              db:
                image: postgres
                environment: {POSTGRES_DB: shop, POSTGRES_PASSWORD: "${DB_PASSWORD:-a b}"}
              metrics: {image: postgres-exporter}
            """);

        assertThat(Section.addTo(folder.resolve("compose.yaml"), "compose.yaml", Map.of("DB_PASSWORD", "secret")))
                .contains("  nodes: [db]\n")
                .contains(
                        "  client: 'jdbc:postgresql://{host}:{port}/shop?user=postgres&password=${DB_PASSWORD:-a b}'  #")
                .doesNotContain("secret");
    }

    private void withoutSection(String text) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining("x-faultline is missing");
    }

    /** Those that users can begin with, beside the Dockerfiles of what runs in them. */
    @ParameterizedTest
    @ValueSource(strings = {"consul", "etcd", "mongodb", "nats", "postgres", "redis", "zookeeper"})
    void the_files_that_are_kept_as_examples_are_short_and_are_systems(String name) throws IOException {
        Path file = Path.of("../src/it/compose", name, "compose.yaml")
                .toAbsolutePath()
                .normalize();

        assertThat(Files.readAllLines(file)).hasSizeLessThan(30);
        assertThat(ComposeSystem.read(file, name, Map.of()).system()).isInstanceOf(HasDisk.class);
    }

    @Test
    void the_example_is_a_system() throws IOException {
        assertThat(read(Section.example()))
                .isInstanceOf(Registers.Offered.class)
                .isInstanceOf(HasLeader.class);
    }

    @Test
    void an_image_that_another_service_builds_is_not_pulled(@TempDir Path project) throws IOException {
        Path file = Files.writeString(project.resolve("compose.yaml"), """
            services: {app: {build: ., image: "127.0.0.1:1/app"}, worker: {image: "127.0.0.1:1/app:latest"}}
            x-faultline: {client: [cat], port: 80}
            """);

        ((PullsImages) ComposeSystem.read(file, "compose.yaml", Map.of()).system()).pullImages(line -> {
            throw new AssertionError(line);
        });
    }
}
