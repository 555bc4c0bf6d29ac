package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.FaultsRecord.Window;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** etcd's registers stay linearizable while the cluster changes from one version to the next, node by node and on its data. */
@ExtendWith(Containers.class)
@OfSystem("etcd")
@Tag("slow")
class EtcdUpgradeIT {
    static final String FIVE = "3.5.36";
    static final String SIX = "3.6.17";

    @TempDir
    Path results;

    @TempDir
    Path scratch;

    @Test
    @Tag("release")
    void registers_stay_linearizable_from_3_4_over_3_5_to_3_6_and_back_to_3_5() throws Exception {
        Harness run = Harness.run(
                results,
                "run",
                "--nodes=3",
                "--faults=upgrade",
                "--option=upgrade-to=" + EtcdReleases.image(FIVE, scratch) + "," + EtcdReleases.image(SIX, scratch),
                "--fault-interval=1s",
                "--fault-hold=3s",
                "--fault-limit=upgrade=2",
                "--time-limit=80",
                "--seed=1");
        List<Window> windows = run.faults().faults();
        assertThat(windows)
                .hasSize(2)
                .allMatch(window -> window.proof() != null && window.proof().proved());
        assertThat(run.verdict().verdict()).as(run.verdict().sentence()).isEqualTo("valid");
        assertThat(run.output())
                .contains("nodes reported version 3.4.23 before, " + FIVE + " with the program of")
                .contains("nodes reported version " + FIVE + " before, " + SIX + " with the program of");
        assertThat(Files.readString(run.folder().report())).contains(FIVE, SIX);
    }

    @Test
    void another_version_is_on_trial_with_every_fault_of_processes_and_members() throws Exception {
        Harness run = Harness.run(
                results,
                "run",
                "--image=" + EtcdReleases.image(SIX, scratch),
                "--nodes=3",
                "--faults=kill,restart,membership",
                "--fault-interval=1s",
                "--fault-hold=2s",
                "--time-limit=30",
                "--seed=1");
        assertThat(run.verdict().verdict()).as(run.verdict().sentence()).isEqualTo("valid");
        assertThat(run.output()).contains("etcd " + SIX + " is ready on every node");
    }
}
