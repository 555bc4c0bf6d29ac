package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SecretFinder;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.harness.secret.Placeholders;
import dev.faultline.harness.secret.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sections that {@code init} writes for whole files. Each must load. */
class InitCasesTest {
    private static final String PROGRAM = " client: [./my-client, \"{host}\", \"{port}\"]";
    private static final String PATRONI = " leader: {url: \"http://{host}:8008/leader\"}";
    private static final String JDBC = " client: jdbc:postgresql://{host}:{port}/postgres?user=postgres";

    @TempDir
    Path folder;

    private Path copy(String name) throws IOException {
        for (String file : List.of(name, "cluster.conf", "patroni.env")) {
            try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("init/" + file))) {
                Files.copy(in, folder.resolve(file));
            }
        }
        assertThat(Files.writeString(folder.resolve("my-client"), "#!/bin/sh\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        return folder.resolve(name);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd-data | nodes: [etcd1, etcd2, etcd3] port: 2379 peer-ports: 2380 quorum: majority data: /etcd-data"
                        + " client: etcd://{host}:{port}",
                "fixed-addresses | nodes: [r1, r2, r3] port: 6379 quorum: majority client: redis://{host}:{port}",
                "links | nodes: [m1, m2] port: 27017 quorum: majority client: mongodb://{host}:{port}",
                "only-console-published | nodes: [rabbit1, rabbit2, rabbit3] port: 5672 peer-ports: 25672 quorum: majority"
                        + PROGRAM,
                "port-for-each-node | nodes: [m1, m2, m3] port: {m1: 27011, m2: 27012, m3: 27013} quorum: majority"
                        + " leader: isMaster at 27011 27012 27013 once: SCRIPT"
                        + " client: mongodb://{host}:{port}",
                "redis-cluster-by-conf | nodes: [node] port: 6379 quorum: majority" + PROGRAM,
                "patroni-password | nodes: [patroni1, patroni2, patroni3] port: 5432 quorum: majority" + PATRONI + JDBC
                        + " password: {service: patroni1, variable: PATRONI_SUPERUSER_PASSWORD}",
                "kafka-controllers | entry: broker groups:"
                        + " broker: nodes: [broker-1, broker-2, broker-3] port: 9092 quorum: majority calls: [controller]"
                        + " controller: nodes: [controller-1, controller-2, controller-3] port: 9093 quorum: majority"
                        + " client: kafka://{host}:{port} options: {brokers: 3}",
                "tidb | entry: tidb groups: tidb: nodes: [tidb] port: 4000 calls: [pd, tikv]"
                        + " pd: nodes: [pd1, pd2, pd3] port: 2379 peer-ports: 2380 quorum: majority"
                        + " tikv: nodes: [tikv1, tikv2, tikv3] port: 20160 quorum: majority calls: [pd]"
                        + " client: jdbc:mariadb://{host}:{port}/test?user=root options: {isolation: repeatable-read}",
                "sharded-mongodb | entry: router groups:"
                        + " router: nodes: [router1, router2] port: 27017 quorum: 1 calls: [config, east, west]"
                        + " once: early: true command: sets up config/config1:27019,config2:27019"
                        + " east/east-a:27018,east-b:27018 west/west-a:27020,west-b:27020"
                        + " config: nodes: [config1, config2] port: 27019 quorum: majority"
                        + " east: nodes: [east-a, east-b] port: 27018 quorum: majority leader: isMaster at 27018"
                        + " west: nodes: [west-a, west-b] port: 27020 quorum: majority leader: isMaster at 27020 client: mongodb://{host}:{port}",
                "patroni-haproxy | entry: haproxy groups: haproxy: nodes: [haproxy] port: 5000 calls: [pg]"
                        + " pg: nodes: [pg1, pg2] port: 5432 quorum: 1 calls: [etcd]" + PATRONI
                        + " etcd: nodes: [etcd] port: 2379 peer-ports: 2380" + JDBC
                        + " password: {service: pg1, variable: PATRONI_SUPERUSER_PASSWORD}",
                "three-tiers | entry: lb groups: lb: nodes: [lb] port: 8000 calls: [app]"
                        + " app: nodes: [app1, app2] port: 7070 quorum: 1 calls: [db] db: nodes: [db] port: 5432"
                        + " client: http://{host}:{port}/health once: {service: db-init}"
            })
    void the_section_describes_the_file_and_loads(String name, String expected) throws IOException {
        Path file = copy(name + ".yaml");

        String section = Section.addTo(file, name, Map.of()).replaceFirst(SmallProject.TESTS, "");

        assertThat(section.replaceAll("(?<=once: )\\|(?:\n {4}.*)+", "SCRIPT")
                        .replaceAll("(?<=command: )\\|\n.*\n +set -- (.*)(?:\n {10}.*)+", "sets up $1")
                        .lines()
                        .map(line ->
                                line.replaceFirst("(?<=\\S)  # Guess: .*", "").strip())
                        .map(line ->
                                line.replaceFirst("\\[bash, -c, 'for p in ([\\d ]+);.*isMaster.*", "isMaster at $1"))
                        .filter(line -> !line.startsWith("#"))
                        .collect(Collectors.joining(" ")))
                .isEqualTo("x-faultline: " + expected);
        assertThat(section).as("there is only one possible entry").doesNotContain(", and not to ");
        assertThat(section.contains("# Fill in")).isEqualTo(expected.contains("my-client"));
        assertThat(ComposeSystem.read(file, name, Map.of()).missing()).isEmpty();
    }

    @Test
    void a_tool_that_cannot_run_can_be_left_out() throws IOException {
        Path file = copy("tool-with-pid-host.yaml");

        assertThat(Section.addTo(file, "compose.yaml", Map.of()))
                .containsPattern("# To do: .*auditbeat.pid.*leave it out");
        assertThatThrownBy(() -> ComposeSystem.read(file, "compose.yaml", Map.of()))
                .hasMessageContaining("if auditbeat is a tool that the test does not need, leave it out");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "image: postgres, env_file: db.env | from-env&file",
                "image: redis, volumes: ['./redis.conf:/redis.conf'] | from-a-setting",
                "image: postgres, secrets: [pw], environment: {POSTGRES_PASSWORD_FILE: /run/secrets/pw} | from-a-secret"
            })
    void a_password_from_another_file_reaches_the_client_without_being_copied(String settings, String password)
            throws IOException {
        Files.writeString(folder.resolve("db.env"), "POSTGRES_PASSWORD=from-env&file\n");
        Files.writeString(folder.resolve("redis.conf"), "# requirepass no\nrequirepass \"from-a-setting\"\n");
        Files.writeString(folder.resolve("pw.txt"), "from-a-secret\n");
        Path file = Files.writeString(
                folder.resolve("compose.yaml"), "services: {db: {" + settings + "}}\nsecrets: {pw: {file: pw.txt}}\n");

        assertThat(Section.addTo(file, "compose.yaml", Map.of())).doesNotContain("from-");

        SourceFiles sources = SourceFiles.of(file, "compose.yaml", Map.of());
        ComposeFile read = ComposeFile.read(sources, Map.of());
        ClientUrl client = ClientUrl.of(read.top().need(ComposeFile.SECTION), SecretFinder.of(read, sources));
        assertThat(client.login().password()).contains(password);
        assertThat(Placeholders.withoutNames(Secrets.mask("got " + password))).isEqualTo("got " + Secrets.MASK);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "service: web, variable: PW | x-faultline.password.service: \"web\" is not allowed (db)",
                "file: compose.yaml, pattern: image | x-faultline.password.pattern: must have a group in parentheses",
                "file: compose.yaml, pattern: ( | x-faultline.password.pattern: must be a regular expression",
                "service: db, variable: PW | x-faultline.password.variable: db gets no value for PW"
            })
    void a_reference_to_a_missing_password_is_rejected(String reference, String message) throws IOException {
        Path file = Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {db: {image: redis}}\nx-faultline: {port: 6379, client: 'redis://{host}:{port}', password: {"
                        + reference + "}}\n");

        assertThatThrownBy(() -> ComposeSystem.read(file, "compose.yaml", Map.of()))
                .hasMessageContaining(message);
    }
}
