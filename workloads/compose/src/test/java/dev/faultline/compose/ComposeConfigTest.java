package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.yaml.EnvFile;
import dev.faultline.compose.yaml.Project;
import dev.faultline.compose.yaml.ResolvedYamlWriter;
import dev.faultline.compose.yaml.YamlFile;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A project means here what it means to {@code docker compose config}. Each folder of {@code src/test/compose-config} is one project, with
 * the variables of the shell in {@code shell.env} and the output of Docker Compose 5.5.1 in {@code config.json}. To record the outputs again,
 * run this test with {@code -Dfaultline.record=true} and that Compose's absolute path in {@code FAULTLINE_TEST_COMPOSE}.
 *
 * <p>The test ignores the Compose on the PATH. Version 2.38 reads some projects differently, and some builds do not report their version.
 */
class ComposeConfigTest {
    private static final Path PROJECTS =
            Path.of("src/test/compose-config").toAbsolutePath().normalize();
    private static final String HERE = "/PROJECTS";
    private static final String COMPOSE = System.getenv().getOrDefault("FAULTLINE_TEST_COMPOSE", "");

    @TempDir
    Path scratch;

    static List<String> projects() throws IOException {
        try (Stream<Path> folders = Files.list(PROJECTS)) {
            return ContainerView.sorted(folders.map(Path::getFileName).toList());
        }
    }

    @ParameterizedTest
    @MethodSource("projects")
    void agrees_with_the_recorded_output_of_compose(String project) throws IOException {
        Path recorded = PROJECTS.resolve(project).resolve("config.json");
        if (Boolean.getBoolean("faultline.record")) {
            Files.writeString(recorded, live(project).replace(PROJECTS.toString(), HERE));
        }
        assertAgrees(project, Files.readString(recorded).replace(HERE, PROJECTS.toString()));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void agrees_with_the_pinned_compose(String project) throws IOException {
        assertAgrees(project, live(project));
    }

    @ParameterizedTest
    @MethodSource("projects")
    void the_stored_file_means_the_same_when_it_is_read_again(String project) {
        ComposeFile file = read(project);
        Project same = file.project();
        String stored = ResolvedYamlWriter.of(file.top().plain());

        assertThat(YamlFile.parse(stored, "system.yaml", same, text -> text.replace("$$", "$"))
                        .plain())
                .isEqualTo(file.top().plain());
    }

    /**
     * Compose prints a Compose file without variables, anchors, includes or short forms, which has to give the same containers. Environments
     * and commands are also compared with the JSON itself, so that no mistake in reading that file can hide a difference.
     */
    private void assertAgrees(String project, String config) throws IOException {
        ComposeFile ours = read(project);
        JsonNode services =
                new ObjectMapper().readTree(config.replace("$$", "$")).get("services");

        assertThat(ours.services().keySet()).containsExactlyInAnyOrderElementsOf(services::fieldNames);
        ours.services().forEach((name, service) -> {
            Map<String, Object> container = ContainerView.container(service);
            List<String> environment = new ArrayList<>();
            services.get(name).path("environment").properties().stream()
                    .filter(variable -> !variable.getValue().isNull())
                    .forEach(variable -> environment.add(
                            variable.getKey() + "=" + variable.getValue().asText()));
            assertThat(container.getOrDefault("Env", List.of())).as(name).isEqualTo(ContainerView.sorted(environment));
            JsonNode command = services.get(name).path("command");
            assertThat(container.get("Cmd")).as(name).isEqualTo(command.isArray() ? command : null);
        });
        ComposeFile theirs =
                read(Files.writeString(scratch.resolve("config.json"), config), Map.of("COMPOSE_PROFILES", "*"));
        assertThat(ContainerView.of(ours)).containsExactlyInAnyOrderEntriesOf(ContainerView.of(theirs));
    }

    private static ComposeFile read(String project) {
        return read(PROJECTS.resolve(project).resolve("compose.yaml"), shell(project));
    }

    private static ComposeFile read(Path file, Map<String, String> environment) {
        return ComposeFile.read(SourceFiles.of(file, file.getFileName().toString(), environment), environment);
    }

    private static Map<String, String> shell(String project) {
        Path file = PROJECTS.resolve(project).resolve("shell.env");
        return Files.exists(file) ? EnvFile.readRaw(file, "shell.env", name -> null) : Map.of();
    }

    private static String live(String project) throws IOException {
        assumeFalse(COMPOSE.isEmpty(), "FAULTLINE_TEST_COMPOSE does not name the pinned Docker Compose");
        ProcessBuilder builder = new ProcessBuilder(COMPOSE, "config", "--format", "json")
                .directory(PROJECTS.resolve(project).toFile())
                .redirectError(Redirect.INHERIT);
        builder.environment().keySet().retainAll(List.of("PATH", "HOME", "DOCKER_CONFIG"));
        builder.environment().putAll(shell(project));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("the exit code of Compose for %s", project)
                .isZero();
        return output;
    }
}
