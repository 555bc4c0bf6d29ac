package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the services do outranks what they are called. */
class InitStructureTest extends SmallProject {
    private static final String DB = ", db: {image: postgres}";

    @ParameterizedTest
    @ValueSource(strings = {"auto-setup", "connect", "rest", "admin", "registry", "dashboard", "vision"})
    void the_only_published_user_of_a_database_is_the_entry(String word) throws IOException {
        assertThat(section(word + ": {image: example/" + word + ", depends_on: [db], ports: ['7000:7000']}" + DB, ""))
                .contains("entry: " + word);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a known console | look: {image: adminer, depends_on: [db], ports: ['80:80']} | without faults: look.
            a worker on loopback | a: {image: x/a, depends_on: [db, r], ports: ['127.0.0.1:40:40']}, \
                b: {image: x/b, depends_on: [db], ports: ['80:80']}, r: {image: redis} | entry: b
            a load generator | load: {image: x/l, environment: [URL=http://lb:80], ports: [8089]}, \
                lb: {image: envoy, depends_on: [a], ports: ['80:80']}, a: {image: x/a, depends_on: [db]} | entry: lb
            a called service | core: {image: x/core, environment: [R=http://registry:5000], depends_on: [db], ports: [80]}, \
                registry: {image: y/registry} | nodes: [registry] port: 5000
            a front end that is a server | frontend: {image: x/f, environment: [A=a:1, B=b:2, C=c:3], ports: [80]}, \
                a: {image: x/a}, b: {image: x/b}, c: {image: x/c, depends_on: [db]} | entry: frontend
            the only way in | frontend: {image: x/f, environment: [A=a:1], ports: ['80:80']}, \
                a: {image: x/a, depends_on: [db]} | entry: frontend
            an image named after the application | logs: {image: x/logs, depends_on: [db, data], ports: [80]}, \
                data: {image: x/logs-data} | nodes: [data]
            shared variables | nginx: {image: x/a, environment: [DB_HOST=db], depends_on: [rails], ports: [80]}, \
                rails: {image: x/a, environment: [DB_HOST=db]} | calls: [rails]
            a consumer that a script starts | web: {image: x/a, depends_on: [db], ports: [80]}, events: {image: x/a, \
                command: /start.sh, depends_on: [db], restart: always, healthcheck: {test: ok}} | nodes: [events]
            a name in a list | a: {image: x/a, environment: ['SCHEMAS=files,public'], depends_on: [db]}, \
                files: {image: x/f, environment: [A=http://a:3000], depends_on: [a], ports: [80]} | calls: [a]
            the port of a health check | pgbouncer: {image: pgbouncer, depends_on: [db], \
                healthcheck: {test: psql -p 5432 -h 127.0.0.1}} | nodes: [pgbouncer] port: 5432
            """)
    void the_structure_decides(String name, String services, String expected) throws IOException {
        assertThat(section(services + DB, "")).as(name).contains(expected);
    }

    @Test
    void the_name_of_a_base_image_makes_no_tool() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("bridge")).resolve("Dockerfile"), "FROM x/base");
        assertThat(section("web: {image: x/web, depends_on: [bridge], ports: [80]}, bridge: {image: x/bridge}", ""))
                .contains("nodes: [bridge]");
    }

    private Path file(String services) throws IOException {
        return Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {" + services + DB
                        + "}\nx-faultline: {nodes: [db], port: 1, client: 'redis://{host}:{port}'}");
    }

    @Test
    void a_path_makes_even_a_console_the_entry_or_is_rejected() throws IOException {
        Path file = file("look: {image: adminer, depends_on: [db], ports: ['80:80']}");
        assertThat(new ObservedSection(file, Map.of(), List.of("/a")).observer().trial(true))
                .contains("entry: look");
        file("look: {image: adminer}");
        assertThatThrownBy(() -> new ObservedSection(file, Map.of(), List.of("/a")))
                .hasMessageStartingWith("--path: needs a web application");
    }

    @Test
    void a_system_lists_its_services_without_faults_except_for_setup_steps() throws IOException {
        Path file = file("a: {image: a, depends_on: {b: {condition: service_completed_successfully}}}, b: {image: b}");
        assertThat(ComposeSystem.of(file.toString()).origin().orElseThrow().auxiliaries())
                .containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ipc: 'service:db' | a.ipc: is not supported",
                "ipc: all | must be private, shareable, none or host",
                "post_start: [{user: root}] | command is missing",
                "post_start: [{command: []}] | command must not be empty"
            })
    void a_shared_namespace_or_a_wrong_hook_is_rejected(String setting, String message) throws IOException {
        Path file = file("a: {image: a, " + setting + "}");
        assertThatThrownBy(() -> ComposeSystem.of(file.toString())).hasMessageContaining(message);
    }
}
