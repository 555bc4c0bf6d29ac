package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.service.Environment;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.launch.ComposeInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableFileRewriterTest {
    @TempDir
    Path top;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(top.resolve(name).getParent());
        return Files.writeString(top.resolve(name), text);
    }

    private ComposeInputs inputs(String compose, Map<String, String> environment) throws IOException {
        Map<String, String> files = ComposeSystem.read(write("shop/compose.yaml", compose), "compose.yaml", environment)
                .system()
                .origin()
                .orElseThrow()
                .files();
        write("inputs.json", files.get("inputs.json"));
        return ComposeInputs.read(new RunFolder(top)).orElseThrow();
    }

    @Test
    void all_paths_become_relative_to_the_project_and_are_listed() throws IOException {
        List<String> files = List.of("./a.conf", "./b.conf", "./app.env", "./client.sh", "./key", "../db/db.conf");
        for (String name : files) {
            write("shop/" + name, "");
        }
        write("shop/data/unused", "");
        write("db/db.yaml", "services: {db: {build: {target: db}, volumes: ['./db.conf:/db.conf:ro']}}");
        ComposeInputs inputs = inputs("""
            include: [../db/db.yaml]
            services:
              app:
                image: app
                env_file: [{path: app.env}]
                secrets: [key]
                volumes:
                - ${PWD}/a.conf:/a.conf:ro
                - {type: bind, source: b.conf, target: /b.conf}
                - {type: volume, source: data, target: /data}
                - /etc/hosts:/hosts:ro
            volumes: {data: }
            secrets: {key: {file: key}}
            x-faultline: {port: 80, nodes: [app], client: [sh, "${PWD}/client.sh"]}
            """, Map.of());
        assertThat(inputs.paths()).containsAll(files).contains("../db").hasSize(files.size() + 1);
        assertThat(inputs.compose())
                .contains("name: shop", "../db/db.conf:/db.conf:ro", "context: ../db", "source: data", "- /etc/hosts:")
                .doesNotContain(top.toString());
    }

    @Test
    void the_directory_that_a_local_load_names_is_listed() throws IOException {
        write("shop/tests/test_orders.py", "");
        ComposeInputs inputs = inputs("""
            services: {app: {image: app}}
            x-faultline: {port: 80, load: {users: {run: {local: pytest tests}}}}
            """, Map.of());
        assertThat(inputs.paths()).containsExactly("./tests");
    }

    @Test
    void secrets_become_variables_that_restore_the_same_system() throws IOException {
        write("shop/.env", "API_TOKEN=Pk1-from-dot-env");
        ComposeInputs inputs = inputs("""
            services:
              db:
                image: db
                environment:
                  API_TOKEN:
                  DB_PASSWORD: Pk1-literal
                  URL: postgres://ann:Pk1-literal@db/$$x
                  ROOT_PASSWORD: ${PW}
            x-faultline: {port: 6379, client: "redis://{host}:{port}"}
            """, Map.of("PW", "Pk1-from-shell"));
        assertThat(inputs.toString()).doesNotContain("Pk1");
        assertThat(inputs.secrets()).containsExactly("API_TOKEN", "PW", "SECRET_1");
        Map<String, String> given = Map.of("API_TOKEN", "a", "PW", "b", "SECRET_1", "c");
        ComposeFile again = ComposeFile.read(
                SourceFiles.of(write("other/packed.yaml", inputs.compose()), "packed.yaml", given), given);
        assertThat(Environment.variables(again.services().get("db").at()))
                .isEqualTo(Map.of(
                        "API_TOKEN", "a", "ROOT_PASSWORD", "b", "DB_PASSWORD", "c", "URL", "postgres://ann:c@db/$x"));
    }

    @Test
    void a_variable_after_a_scheme_keeps_its_name_but_a_literal_part_of_a_secret_stays_hidden() throws IOException {
        ComposeInputs inputs = inputs("""
            services:
              app:
                image: app
                environment: {API_TOKEN: "Bearer ${X}", DB_PASSWORD: "Pkword ${X}"}
            x-faultline:
              port: 80
              client:
                headers: {Authorization: "ApiKey ${X}", Cookie: "session=${Y}"}
                set: {add: 'POST /items {"id": {value}}', read: GET /items}
            """, Map.of("X", "Pk4-from-shell", "Y", "Pk4-of-a-cookie"));

        assertThat(inputs.compose())
                .contains("Bearer ${X?}", "ApiKey ${X?}", "session=${Y?}", "DB_PASSWORD: '${SECRET_1?}'")
                .doesNotContain("Pk");
        assertThat(inputs.secrets()).containsExactly("SECRET_1", "X", "Y");
    }

    @Test
    void headers_in_commands_become_variables() throws IOException {
        ComposeInputs inputs = inputs("""
            services: {app: {image: app}}
            x-faultline:
              port: 80
              load:
                script: {run: {local: 'curl -H "Authorization: token Pk3-in-a-script" url'}}
                list: {run: {local: [curl, -H, 'X-Api-Key: Pk3-in-a-list', url]}}
            """, Map.of());

        assertThat(inputs.compose())
                .contains("token ${SECRET_1?}", "X-Api-Key: ${SECRET_2?}")
                .doesNotContain("Pk3");
    }
}
