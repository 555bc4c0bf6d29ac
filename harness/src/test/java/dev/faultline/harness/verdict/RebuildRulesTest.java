package dev.faultline.harness.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.drill.record.RedundancyRecord.Outcome;
import dev.faultline.harness.drill.record.RedundancyRecord.Turn;
import dev.faultline.harness.drill.record.RelianceRecord;
import dev.faultline.harness.fault.kind.membership.RebuildOutcome;
import dev.faultline.harness.inject.KnownFaults;
import dev.faultline.harness.run.Recorded;
import dev.faultline.harness.store.FaultsRecord.Proof;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RecordFixtures;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.capability.RunsUserImages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebuildRulesTest {
    @TempDir
    Path directory;

    /** A sound run in which n3 was rebuilt with this outcome. */
    private static EditedRun rebuilt(RebuildOutcome outcome) {
        Window kill = new KnownFaults().add("kill", "n3", 3000, 6000).windows().get(0);
        long from = kill.injectStart();
        Long to = kill.healEnd();
        Proof proof = new Proof(!outcome.isFailure(), from, from, "", "", Map.of("outcome", outcome.name()));
        Window rebuild = RecordFixtures.window(
                "F1",
                "membership",
                "rebuild",
                "rebuild n3",
                kill.targets(),
                List.of(),
                List.of(),
                List.of(),
                kill.majority(),
                from,
                from,
                to,
                to,
                1,
                proof,
                null);
        return new EditedRun()
                .test("faults", List.of("membership"))
                .file(folder -> Json.write(folder.faults(), Recorded.faults(rebuild)));
    }

    private static EditedRun reliedOn(RelianceRecord.Member member) {
        return rebuilt(RebuildOutcome.CAUGHT_UP).file(new RelianceRecord(List.of(member))::write);
    }

    @ParameterizedTest
    @CsvSource({"UNDECLARED, rebuild-undeclared", "COMMAND_FAILED, rebuild-command-failed", "NOT_JOINED, not-rejoined"})
    void a_member_that_does_not_join_is_no_violation_and_the_advice_names_the_setting(
            RebuildOutcome outcome, String code) throws IOException {
        var verdict = rebuilt(outcome).verdict(directory);

        assertThat(verdict.verdict()).isEqualTo("unknown");
        assertThat(verdict.causes().get(0).code()).isEqualTo(code);
        assertThat(verdict.causes().get(0).remedy()).contains("rebuild", "x-faultline");
    }

    @ParameterizedTest
    @CsvSource({"UNDECLARED, unknown", "CAUGHT_UP, invalid"})
    void a_panic_counts_unless_the_member_refused_to_join(RebuildOutcome outcome, String expected) throws IOException {
        EditedRun run = rebuilt(outcome)
                .system(new OfImages())
                .file(folder -> SafeFiles.write(
                        folder.logs("n3").resolve("db.log"),
                        "panic: runtime error: index out of range [3] with length 0\n"));

        assertThat(run.verdict(directory).verdict()).isEqualTo(expected);
    }

    private static final class OfImages implements PaperSystem, RunsUserImages {
        @Override
        public String name() {
            return "db";
        }

        @Override
        public Optional<Process> process(Node node) {
            return Optional.empty();
        }

        @Override
        public LogPatterns declaredPatterns() {
            return RunsUserImages.NONE;
        }
    }

    @Test
    void a_run_that_has_depended_on_the_member_passes() throws IOException {
        reliedOn(new RelianceRecord.Member("n3", true, null, null)).assertVerdict(directory, "valid");
    }

    @Test
    void a_run_that_never_came_that_far_is_unknown() throws IOException {
        rebuilt(RebuildOutcome.CAUGHT_UP).assertVerdict(directory, "unknown redundancy-undecided");
    }

    @ParameterizedTest
    @CsvSource({"LOST, invalid replicas-differ", "NO_WRITE, unknown lost-redundancy"})
    void a_cluster_that_cannot_depend_on_the_member_fails(Outcome outcome, String expected) throws IOException {
        Turn turn = new Turn(List.of("n1"), List.of("n2", "n3"), List.of(), outcome, 1, "a read on n3");

        reliedOn(new RelianceRecord.Member("n3", false, turn, null)).assertVerdict(directory, expected);
    }
}
