package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.yaml.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files of a system in several folders, which include one another or extend one another's services. */
class InclusionTest {

    @TempDir
    Path folder;

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    private Setting read(String text) throws IOException {
        write("app/compose.yaml", text);
        SourceFiles sources = SourceFiles.of(folder.resolve("app/compose.yaml"), "app/compose.yaml", Map.of());
        return ComposeFile.read(sources, Map.of("OUTSIDE", "out")).top().need("services");
    }

    private static String image(Setting services, String service) {
        return services.need(service).need("image").text();
    }

    @Test
    void an_included_file_has_its_own_folder_and_variables_after_those_of_the_file_that_includes_it()
            throws IOException {
        write("app/.env", "BOTH=app");
        write("db/.env", "BOTH=db\nOWN=db\nOUTSIDE=db");
        write("db/compose.yaml", """
            services: {db: {image: "$BOTH-$OWN-$OUTSIDE", env_file: own.env, build: .}}
            x-faultline: {nodes: db}
            """);
        write("db/own.env", "A=1");

        Setting services = read("include: [../db/compose.yaml]\nservices: {app: {image: \"a${OWN}\"}}");

        assertThat(image(services, "db")).isEqualTo("app-db-out");
        assertThat(image(services, "app")).isEqualTo("a");
        assertThat(services.need("db").need("env_file").path()).isEqualTo(folder.resolve("db/own.env"));
        assertThat(services.need("db").need("build").path()).isEqualTo(folder.resolve("db"));
    }

    @Test
    void folder_and_variables_can_be_others_and_later_files_count_over_earlier_ones() throws IOException {
        write("db/.env", "TAG=unused");
        write("one.env", "TAG=1\nMORE=${TAG}a");
        write("two.env", "TAG=2");
        write("conf/base.env", "");
        write("db/compose.yaml", "services: {db: {image: 'db:$TAG$MORE', env_file: base.env}}");
        write("db/more.yaml", "services: {db: {hostname: more}}");

        Setting db = read("""
            include:
              - path: [../db/compose.yaml, ../db/more.yaml]
                project_directory: ../conf
                env_file: [../one.env, ../two.env]
            """).need("db");

        assertThat(db.need("image").text()).isEqualTo("db:21a");
        assertThat(db.need("hostname").text()).isEqualTo("more");
        assertThat(db.need("env_file").path()).isEqualTo(folder.resolve("conf/base.env"));
    }

    @Test
    void what_two_files_include_is_there_once() throws IOException {
        write("common/compose.yaml", "services: {db: {image: db, ports: [1]}}\nvolumes: {data: {}}");
        write("one/compose.yaml", "include: [../common/compose.yaml]\nservices: {one: {image: one}}");
        write("two/compose.yaml", "include: [../common/compose.yaml]\nvolumes: {data: {}}");

        Setting services = read("include: [../one/compose.yaml, ../two/compose.yaml]");

        assertThat(services.entries()).extracting(Setting::name).containsExactly("db", "one");
        assertThat(services.need("db").need("ports").texts()).containsExactly("1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "../db/none.yaml | app/compose.yaml:2: include[0]: file not found: ",
                "{path: ../db/a.yaml, folder: b} | app/compose.yaml:2: include[0].folder: no setting",
                "{path: ../db/a.yaml, env_file: b} | app/compose.yaml:2: include[0].env_file: file not found: ",
                "../db/back.yaml | db/back.yaml:1: include[0]: forms a cycle of includes with app/compose.yaml",
                "../db/wrong.yaml | db/wrong.yaml:1: services.x.image: \"a b\" is not a valid image name (no value: NONE)",
            })
    void what_is_wrong_is_told_by_file_and_line(String included, String complaint) throws IOException {
        write("db/a.yaml", "services: {db: {image: a}}");
        write("db/back.yaml", "include: [../app/compose.yaml]");
        write("db/wrong.yaml", "services: {x: {image: 'a b$NONE'}}");

        assertThatThrownBy(() -> read("include:\n  - " + included + "\nservices: {db: {image: b}}"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(complaint);
    }

    @Test
    void a_service_that_is_extended_keeps_the_paths_of_its_own_folder() throws IOException {
        write("db/own.env", "");
        write("app/app.env", "");
        write("db/base.yaml", "services: {base: {extends: {file: far/base.yaml, service: far}, env_file: own.env}}");
        write("db/far/base.yaml", "services: {far: {image: far, build: .}}");

        Setting db = read("""
            services:
              db:
                extends: {file: ../db/base.yaml, service: base}
                env_file: app.env
            """).need("db");

        assertThat(image(read("services: {db: {extends: {file: ../db/base.yaml, service: base}}}"), "db"))
                .isEqualTo("far");
        assertThat(db.need("build").path()).isEqualTo(folder.resolve("db/far"));
        assertThat(db.need("env_file").items())
                .extracting(Setting::path)
                .containsExactly(folder.resolve("db/own.env"), folder.resolve("app/app.env"));
        assertThatThrownBy(() -> read("services: {db: {extends: {file: none.yaml, service: base}}}"))
                .hasMessageStartingWith("app/compose.yaml:1: services.db.extends.file: file not found: ");
    }

    @Test
    void the_including_file_overrides_an_included_service_whose_paths_stay_its_own() throws IOException {
        write("db/a.yaml", """
            services:
              db: {image: a, hostname: a, environment: [A=a, BOTH=a], ports: [1], build: {target: t}}
            """);

        Setting db = read("""
            include: [../db/a.yaml]
            services:
              db: {hostname: !reset null, environment: {BOTH: main}, ports: !override [3], build: {args: {X: y}}}
            """).need("db");

        assertThat(db.need("image").text()).isEqualTo("a");
        assertThat(db.get("hostname")).isEmpty();
        assertThat(db.need("environment").plain()).isEqualTo(Map.of("A", "a", "BOTH", "main"));
        assertThat(db.need("ports").texts()).containsExactly("3");
        assertThat(db.need("build").need("context").path()).isEqualTo(folder.resolve("db"));
    }

    @Test
    void equal_paths_in_an_included_and_the_including_file_name_two_env_files() throws IOException {
        write("db/a.yaml", "services: {db: {image: a, env_file: vars}}");
        write("db/vars", "A=1");
        write("app/vars", "B=2");

        Setting db = read("include: [../db/a.yaml]\nservices: {db: {env_file: vars}}")
                .need("db");

        assertThat(db.need("env_file").items())
                .extracting(Setting::path)
                .containsExactly(folder.resolve("db/vars"), folder.resolve("app/vars"));
    }

    @Test
    void of_two_included_files_the_earlier_wins_and_its_services_come_first() throws IOException {
        write("db/a.yaml", "services: {first: {image: first}, db: {image: a, ports: [1]}}");
        write("db/b.yaml", "services: {last: {image: last}, db: {image: b, ports: [2]}}");

        Setting services = read("include: [../db/a.yaml, ../db/b.yaml]");

        assertThat(services.entries()).extracting(Setting::name).containsExactly("first", "db", "last");
        assertThat(image(services, "db")).isEqualTo("a");
        assertThat(services.need("db").need("ports").texts()).containsExactly("2", "1");
    }
}
