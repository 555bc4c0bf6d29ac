package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.docker.DockerSource;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.search.record.DeploymentClaims;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.store.view.Symptoms;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The fault upgrade on two replicas with a migration job, whose next release adds or renames a column. */
@ExtendWith(Containers.class)
@Tag("slow")
class ComposeUpgradeIT {
    @TempDir
    Path results;

    private Harness upgradeTo(String release, int exitCode) throws IOException, InterruptedException {
        String base = DockerSource.images(List.of(), new Console(new PrintStream(OutputStream.nullOutputStream())))
                .node();
        Harness run = Harness.start(
                results,
                Map.of("NEXT", release, "BASE", base),
                "run",
                "--system=src/it/compose/upgrade/compose.yaml",
                "--workload=set",
                "--faults=upgrade",
                "--fault-hold=1s",
                "--time-limit=10",
                "--recovery-time=5s",
                "--seed=1");
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run;
    }

    @Test
    void an_added_column_keeps_all_three_claims() throws IOException, InterruptedException {
        Harness run = upgradeTo("add-column", 0);

        assertThat(DeploymentClaims.read(run.folder()))
                .extracting(ClaimResult::state)
                .containsExactly(State.HELD, State.HELD, State.HELD);
    }

    @Test
    void a_renamed_column_fails_the_old_version_beside_the_new_one_and_after_the_rollback()
            throws IOException, InterruptedException {
        Harness run = upgradeTo("rename-column", 1);

        assertThat(Symptoms.of(run.verdict())).containsExactly("deploy: side by side", "deploy: rollback");
        assertThat(run.verdict().sentence()).contains("failed side by side", "logged: ERROR", "number");
        assertThat(DeploymentClaims.read(run.folder()))
                .extracting(ClaimResult::state)
                .containsExactly(State.HELD, State.FAILED, State.FAILED);
    }
}
