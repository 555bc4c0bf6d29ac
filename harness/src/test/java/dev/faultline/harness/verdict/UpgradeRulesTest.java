package dev.faultline.harness.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.support.ServiceReads;
import dev.faultline.harness.fault.record.UpgradeCourse.Failure;
import dev.faultline.harness.fault.record.UpgradeCourse.Stage;
import dev.faultline.harness.search.record.DeploymentClaims;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.store.RunFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeRulesTest {
    @TempDir
    Path directory;

    private List<State> storedClaims(EditedRun run) throws IOException {
        run.verdict(directory);
        return DeploymentClaims.read(new RunFolder(directory)).stream()
                .map(ClaimResult::state)
                .toList();
    }

    @Test
    void the_verdict_stores_what_became_of_each_claim() throws IOException {
        assertThat(storedClaims(new EditedRun().upgrade()))
                .containsExactly(State.HELD, State.NOT_APPLICABLE, State.NOT_CLAIMED);
    }

    @Test
    void a_lost_element_fails_the_claim_on_the_data() throws IOException {
        assertThat(storedClaims(new EditedRun().upgrade().lacks(1))).startsWith(State.FAILED);
    }

    @Test
    void without_a_final_read_the_claim_on_the_data_is_undecided() throws IOException {
        assertThat(storedClaims(new EditedRun().upgrade().withoutFinalRead())).startsWith(State.UNDECIDED);
    }

    @Test
    void a_read_of_the_new_version_shows_the_data_although_a_failed_rollback_leaves_no_final_read() throws IOException {
        EditedRun run = new EditedRun()
                .upgrade(new Failure(Stage.ROLLBACK, "api exited with 1"))
                .withoutFinalRead();
        List<Long> stored =
                LongStream.iterate(100, at -> at < 5000, at -> at + 250).boxed().toList();
        run.history.ok(3, 5000, 5010, "read", ServiceReads.ARGUMENT, stored);

        assertThat(storedClaims(run)).containsExactly(State.HELD, State.NOT_APPLICABLE, State.FAILED);
    }
}
