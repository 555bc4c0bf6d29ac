package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("regular")
class PackCommandTest {
    @TempDir
    Path top;

    private Path project;
    private Path zip;

    @BeforeEach
    void run() throws IOException {
        project = Files.createDirectory(top.toRealPath().resolve("project"));
        zip = top.resolve("run.zip");
        Path schedule = Files.writeString(project.resolve("ann's faults.json"), """
            {"faults": [{"atMillis": 1000, "holdMillis": 500, "kind": "kill", "shape": "nodes", "targets": ["n1"]}]}
            """);
        Terminal.Ended ended = faultline(
                "run",
                "--system=single-leader",
                "--nodes=3",
                "--rate=20",
                "--time-limit=4",
                "--seed=1",
                "--objective=max<1ms",
                "--schedule=" + schedule);
        assertThat(ended.code()).as(ended.toString()).isEqualTo(1);
    }

    private Terminal.Ended faultline(String... arguments) {
        return Terminal.quiet(Stream.concat(Stream.of(arguments), Stream.of("--results=" + project.resolve("results")))
                .toArray(String[]::new));
    }

    @Test
    void a_packed_run_repeats_its_history_after_the_project_has_moved() throws Exception {
        Path tool = Files.writeString(project.resolve("tool"), "");
        assertThat(tool.toFile().setExecutable(true)).isTrue();
        assertThat(faultline("pack", "latest", "--output=" + zip, "--include=" + tool)
                        .code())
                .isZero();
        Files.move(project, top.resolve("moved"));
        Unpacked unpacked = Unpacked.of(zip);
        Path run = unpacked.run();
        assertThat(faultline("analyze", run.toString()).code()).isEqualTo(1);
        assertThat(run.resolve("replay.sh")).content().doesNotContain(top.toString());
        unpacked.replay(Map.of()).exitsWith(1);
        assertThat(run.resolve("results/latest/history.edn")).hasSameBinaryContentAs(run.resolve("history.edn"));
        assertThat(run.resolve("project/tool")).isExecutable();

        Files.delete(run.resolve("project/ann's faults.json"));
        assertThat(unpacked.replay(Map.of()).exitsWith(254)).startsWith("project/ann's faults.json is missing");
    }

    @Test
    void a_directory_brings_no_captures_links_results_or_env_files() throws Exception {
        Files.createDirectory(project.resolve("results/latest/captures"));
        for (String name : List.of(".env", "named.env", "n1.pcap", "results/latest/captures/n1.pcap")) {
            Files.writeString(project.resolve(name), "");
        }
        Files.createSymbolicLink(project.resolve("link"), project.resolve(".env"));
        assertThat(faultline(
                                "pack",
                                "latest",
                                "--output=" + zip,
                                "--include=" + project,
                                "--include=" + project.resolve("named.env"))
                        .out())
                .contains(
                        "  skipped    " + project.resolve(".env"),
                        "  packed     " + project.resolve("named.env") + " (changed after the run)");
        Path run = Unpacked.of(zip).run();
        assertThat(run.resolve("captures")).doesNotExist();
        assertThat(run.resolve("project/project").toFile().list()).containsOnly("ann's faults.json", "named.env");
    }

    @Test
    void bad_arguments_get_one_line_that_names_the_option() throws IOException {
        Files.writeString(project.resolve("n1.pcap"), "");
        for (String wrong : List.of(
                "--include=%s/none",
                "--include=%s/n1.pcap",
                "--output=%s/compose.yaml",
                "--output=%s/none/a.zip",
                "--output=%s/results/latest/a.zip")) {
            Terminal.Ended ended = faultline("pack", "latest", wrong.formatted(project));
            assertThat(ended.code()).isEqualTo(254);
            assertThat(ended.err()).singleElement().asString().startsWith(wrong.replaceFirst("=.*", ": "));
        }
    }
}
