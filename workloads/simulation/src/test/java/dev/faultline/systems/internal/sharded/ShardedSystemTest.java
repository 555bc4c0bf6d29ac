package dev.faultline.systems.internal.sharded;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.client.Workload;
import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.workloads.bank.Bank;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardedSystemTest {

    @TempDir
    private Path results;

    @Test
    void two_phase_commit_keeps_the_total_under_faults_while_shards_split_merge_and_move() throws Exception {
        ChaosRun run = resharding();
        assertThat(run).isValid().everyFaultProved();
        assertThat(Files.readString(run.report().resolveSibling("events.jsonl")))
                .contains("split leads to", "merge leads to", "move leads to", "regroup leads to");
        assertThat(run.report().resolveSibling("history.edn"))
                .hasSameBinaryContentAs(resharding().report().resolveSibling("history.edn"));
    }

    private ChaosRun resharding() throws InterruptedException {
        return test(new Bank(), 16)
                .option("resharding", "all")
                .option("reshard-millis", "200")
                .option("snapshot-entries", "50")
                .faults("partition", "kill")
                .faultInterval(Duration.ofSeconds(1))
                .faultHold(Duration.ofSeconds(4))
                .run();
    }

    private Chaos test(Workload<?> workload, int seconds) {
        return Chaos.test(new ShardedSystem(), workload)
                .rate(20)
                .timeLimit(Duration.ofSeconds(seconds))
                .seed(1)
                .results(results);
    }
}
