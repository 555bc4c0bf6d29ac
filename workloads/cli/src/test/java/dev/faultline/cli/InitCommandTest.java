package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.faultline.cli.internal.console.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitCommandTest {
    @TempDir
    Path folder;

    @Test
    void the_java_project_compiles_and_takes_the_versions_of_this_faultline() throws Exception {
        Path project = folder.resolve("a new/project");
        Terminal.Ended ended = Terminal.run("init", "--java", project.toString());
        assertThat(ended.code()).isZero();
        Path suite = project.resolve("src/test/java/com/example/StoreIT.java");
        assertThat(ended.out()).contains(project.resolve("pom.xml").toString(), suite.toString());
        assertThat(project.resolve("pom.xml"))
                .content()
                .contains("<artifactId>faultline-bom</artifactId>", "<faultline.docker>required<")
                .containsPattern("<version>\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?</version>\\s*<type>pom</type>");
        String[] arguments = {"-d", folder.toString(), "-cp", System.getProperty("java.class.path"), suite.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"etcd, 3, register --faults partition", "minio, 1, probe --faults kill"})
    void a_guessed_client_is_checked_before_a_run_that_is_accepted(String image, int nodes, String options)
            throws Exception {
        Path file = Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {a: {image: %s, scale: %d, command: --discovery-srv a}}".formatted(image, nodes));

        Terminal.Ended ended = Terminal.run("init", file.toString());

        String next = ended.out().get(ended.out().size() - 1);
        String check = "next: ./faultline init --check " + file + " to try the guesses; if it passes, ./faultline ";
        assertThat(next).startsWith(check + "run --system " + file + " --workload " + options);
        String[] words = (next.replace(check, "") + " --dry-run").split(" ", -1);
        assertThat(Terminal.run(words).code()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rabbitmq", "kafka"})
    void an_unfinished_section_comes_before_a_run(String image) throws Exception {
        Path file = Files.writeString(folder.resolve("compose.yaml"), "services: {a: {image: " + image + "}}\n");

        assertThat(Terminal.run("init", file.toString()).out())
                .last(STRING)
                .startsWith("next: follow the comments")
                .endsWith("./faultline init --check " + file);
    }

    @Test
    void a_list_of_files_is_not_taken_for_the_name_of_a_new_one() throws Exception {
        Path list = folder.resolve("a.yaml,b.yaml");
        Terminal.Ended ended = Terminal.run("init", list.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.BAD_ARGUMENTS);
        assertThat(ended.err()).singleElement(STRING).contains("COMPOSE_FILE");
        assertThat(list).doesNotExist();
    }

    @Test
    void what_is_there_is_left_alone() throws Exception {
        Path pom = Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Terminal.Ended ended = Terminal.run("init", "--java", folder.toString());
        assertThat(ended.code()).isEqualTo(ExitCode.BAD_ARGUMENTS);
        assertThat(ended.err()).containsExactly("--java: " + pom + " already exists; choose a new directory");
        assertThat(pom).hasContent("<project/>");
        assertThat(folder.resolve("src")).doesNotExist();
    }

    @Test
    void a_folder_that_cannot_be_made_is_named() throws Exception {
        Path file = Files.createFile(folder.resolve("file"));
        Terminal.Ended ended =
                Terminal.run("init", "--java", file.resolve("project").toString());
        assertThat(ended.code()).isEqualTo(ExitCode.BAD_ARGUMENTS);
        assertThat(ended.err()).singleElement().asString().startsWith("--java: cannot create the directory " + file);
    }
}
