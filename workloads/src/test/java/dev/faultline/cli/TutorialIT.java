package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.faultline.architecture.Manual;
import dev.faultline.compose.ComposeSystem;
import dev.faultline.nightly.Matrix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The manual's examples of simulation and of Redis work as written. {@code suites.TutorialIT} runs those that need Docker. */
@Isolated
class TutorialIT {
    private static final Path EXAMPLES = Manual.TOP.resolve("docs/examples");

    @TempDir
    Path results;

    @Test
    void the_simulation_finds_replays_and_shrinks_a_bug() throws IOException {
        List<Manual.Step> steps = Manual.steps(Path.of("docs/finding-bugs/simulation.md"));
        assertThat(steps)
                .extracting(step -> step.arguments().get(0))
                .containsSubsequence("run", "replay", "shrink", "replay", "run");

        for (Manual.Step step : steps) {
            List<String> arguments = new ArrayList<>(step.arguments());
            arguments.addAll(List.of("--results", results.toString()));
            boolean shrinks = arguments.get(0).equals("shrink");
            if (shrinks) {
                // On a busy machine the default limit could end the search early.
                arguments.addAll(List.of("--time-limit", "1h"));
            }
            Terminal.Ended ended = Terminal.quiet(arguments.toArray(String[]::new));
            assertThat(ended.code()).as("%s: %s", arguments, ended).isEqualTo(step.exitCode());
            if (shrinks) {
                assertShrunkAsThePageSays();
            }
        }
    }

    private void assertShrunkAsThePageSays() throws IOException {
        JsonNode left =
                new ObjectMapper().readTree(results.resolve("latest/asked.json").toFile());
        assertThat(left.get("faults").findValues("sides")).singleElement().hasToString("[[\"n2\"],[\"n1\",\"n3\"]]");
        assertThat(left.get("operations").findValuesAsText("function")).containsExactly("write", "read");
        assertThat(left.at("/operations/0/value").asText()).contains("584");
    }

    @Test
    void the_redis_example_shows_its_files_as_they_are() throws IOException {
        Path page = Path.of("docs/your-system/clients.md");
        assertThat(Manual.blocks(page, "yaml")).contains(Files.readString(EXAMPLES.resolve("redis/compose.yaml")));
        assertThat(List.of(Manual.text(page), Files.readString(EXAMPLES.resolve("redis/durable.yaml"))))
                .allSatisfy(text -> assertThat(text).contains("--appendonly yes --appendfsync always"));
        assertThat(ComposeSystem.read(EXAMPLES.resolve("redis/compose.yaml"), "compose.yaml", Map.of())
                        .system()
                        .ports()
                        .client())
                .containsExactly(6379);
    }

    @Test
    void the_redis_example_and_the_example_matrix_name_files_that_exist() {
        Stream<List<String>> tests = Stream.concat(
                Manual.steps(Path.of("docs/your-system/clients.md")).stream().map(Manual.Step::arguments),
                Matrix.read(EXAMPLES.resolve("ci/matrix.txt")).stream().map(Matrix.Line::words));
        assertThat(tests.flatMap(words ->
                        Stream.of(words.get(words.indexOf("--system") + 1).split(","))))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Manual.TOP.resolve(file)).isRegularFile());
    }
}
