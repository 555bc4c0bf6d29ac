package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.replay.ReplayRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Every simulated failure that releases 0.1 to 0.8 stored is reproduced byte for byte: the same timing, faults and final reads. */
class ReplayedFromReleaseTest {
    private static final List<RunFolder> FAILURES = new ArrayList<>();

    @BeforeAll
    static void unpack(@TempDir Path results) throws IOException {
        for (String release : List.of("0.1", "0.2", "0.3", "0.4", "0.5", "0.6", "0.7", "0.8")) {
            StoredRelease.unpack(release, results.resolve(release)).stream()
                    .filter(run -> Files.exists(run.recipe()))
                    .forEach(FAILURES::add);
        }
    }

    static List<Path> failures() {
        return FAILURES.stream().map(RunFolder::path).toList();
    }

    @ParameterizedTest
    @MethodSource("failures")
    void a_stored_failure_is_reproduced(Path run) {
        // Only a stored program needs consent.
        Terminal.Ended ended = test(new RunFolder(run)).system().equals("lock-step")
                ? Terminal.run("replay", run.toString(), "--trust")
                : Terminal.run("replay", run.toString());
        assertThat(ended.err()).isEmpty();
        assertThat(ended.out()).last().asString().startsWith("identical: ");
        assertThat(ended.code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0.1", "0.2, 0.3", "0.3, 0.3", "0.4, 0.4", "0.5, 0.5", "0.6, 0.6", "0.7, 0.7"})
    void an_upgraded_replay_names_exactly_one_release(String storedBy, String behavesAs) {
        assertThat(FAILURES)
                .filteredOn(run -> run.path().getParent().getParent().endsWith(storedBy))
                .isNotEmpty()
                .allSatisfy(run -> assertThat(ReplayRecord.read(run.recipe()).words())
                        .filteredOn(word -> word.startsWith("as-release="))
                        .containsExactly("as-release=" + behavesAs));
    }

    @Test
    void its_replay_file_alone_is_enough(@TempDir Path elsewhere) throws IOException {
        RunFolder set = FAILURES.stream()
                .filter(run -> test(run).workload().equals("set"))
                .findFirst()
                .orElseThrow();
        Path alone = Files.copy(set.recipe(), elsewhere.resolve("replay.json"));
        assertThat(Terminal.run("replay", alone.toString()).code()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3, set", "3, register", "3, append", "5, set", "5, register", "5, append"})
    void the_archive_has_every_simulated_fault_on_both_reference_clusters(int nodes, String workload) {
        for (String system : List.of("single-leader", "leaderless")) {
            assertThat(FAILURES.stream()
                            .filter(run -> test(run).system().equals(system))
                            .filter(run -> test(run).workload().equals(workload))
                            .filter(run -> test(run).nodes().size() == nodes)
                            .flatMap(run -> Json.read(run.faults(), FaultsRecord.class).faults().stream())
                            .map(FaultsRecord.Window::kind))
                    .contains("clock disk kill loss membership partition partition+kill pause restart slow".split(" "));
        }
    }

    private static TestRecord test(RunFolder run) {
        return Json.read(run.test(), TestRecord.class);
    }
}
