package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Consul example, whose client is declared in its Compose file. Building its image needs micromamba. */
@ExtendWith(Containers.class)
@Tag("slow")
class ConsulIT {
    private static final Path EXAMPLE = Path.of("src/it/compose/consul").toAbsolutePath();

    /** The first node is alone for long enough that the others can elect a leader and overwrite its values. */
    private static final String PARTITION = """
        {"version": 1, "faults": [
          {"atMillis": 3000, "holdMillis": 10000, "kind": "partition", "shape": "one", "targets": ["n1"],
           "sides": [["n1"], ["n2", "n3"]]}]}
        """;

    @TempDir
    Path folder;

    @TempDir
    Path results;

    @BeforeAll
    static void buildImage() throws IOException, InterruptedException {
        Process build = new ProcessBuilder(EXAMPLE.resolve("build-image").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    private Harness run(String reads) throws IOException, InterruptedException {
        Files.writeString(folder.resolve(".env"), "READS=" + reads);
        return Harness.run(
                results,
                "run",
                "--system=" + Files.copy(EXAMPLE.resolve("compose.yaml"), folder.resolve("compose.yaml")),
                "--workload=register",
                "--schedule=" + Files.writeString(folder.resolve("schedule.json"), PARTITION),
                "--time-limit=18",
                "--rate=50");
    }

    @Test
    void consistent_reads_are_linearizable() throws IOException, InterruptedException {
        Harness run = run("consistent");

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    @Test
    void a_partitioned_server_answers_stale_reads_with_old_values() throws IOException, InterruptedException {
        Harness run = run("stale");

        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(run.output())
                .contains("is not linearizable")
                .containsPattern("had completed a (write|compare-and-set)");
    }
}
