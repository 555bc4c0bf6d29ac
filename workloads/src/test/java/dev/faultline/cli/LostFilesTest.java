package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run that has lost a part of its record is never VALID, whatever that part said. */
class LostFilesTest {
    @TempDir
    Path results;

    @Test
    void no_deleted_or_emptied_file_hides_a_node_that_stays_dead() throws IOException {
        Path run = run(1, 2);

        try (Stream<Path> files = Files.walk(run)) {
            assertThat(files.filter(Files::isRegularFile).toList())
                    .contains(run.resolve("load.json"), run.resolve("periods.json"), run.resolve("diagnosis.json"))
                    .allSatisfy(file -> assertThat(exitCodesWithout(run, file)).isSubsetOf(2, 254));
        }
    }

    @Test
    void a_valid_run_needs_its_record_but_not_what_is_derived_from_it() throws IOException {
        Path run = run(0, 0);

        assertThat(List.of("load.json", "periods.json", "inventory.json", "history.edn", "node logs/n2/lock-step.log"))
                .allSatisfy(file ->
                        assertThat(exitCodesWithout(run, run.resolve(file))).isSubsetOf(2, 254));
        assertThat(exitCodesWithout(run, run.resolve("metrics.json"))).containsOnly(0);
    }

    private Path run(int failingShare, int exitCode) throws IOException {
        Terminal.Ended ended = Terminal.run(
                "run",
                "--system=lock-step",
                "--workload=unique-ids",
                "--nodes=3",
                "--rate=10",
                "--time-limit=12",
                "--faults=kill",
                "--fault-limit=kill=1",
                "--targets=n1",
                "--recovery-time=10s",
                "--seed=1",
                "--results=" + results,
                "--option=command=python3 src/test/resources/stored/flaky_node.py " + failingShare + " 0");
        assertThat(ended.code()).as(ended.toString()).isEqualTo(exitCode);
        return results.resolve("latest").toRealPath();
    }

    /** Checks the run with the file deleted, and then with it emptied. */
    private static List<Integer> exitCodesWithout(Path run, Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        Files.delete(file);
        int deleted = Terminal.run("analyze", run.toString()).code();
        Files.writeString(file, "");
        int emptied = Terminal.run("analyze", run.toString()).code();
        Files.write(file, content);
        return List.of(deleted, emptied);
    }
}
