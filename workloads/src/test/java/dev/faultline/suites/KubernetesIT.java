package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three etcd pods on a local Kubernetes cluster of one node. */
@ExtendWith(Containers.class)
@Isolated
class KubernetesIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final String PLAIN = " --system " + TestKubernetes.EXAMPLES.resolve("etcd");
    private static final String CHART = " --system " + TestKubernetes.EXAMPLES.resolve("etcd-chart");

    @TempDir
    Path results;

    @Test
    void a_stateful_set_is_linearizable_under_a_partition() throws IOException, InterruptedException {
        Harness run =
                KUBERNETES.run(results, 0, "run" + PLAIN + " --faults partition --rate 30 --time-limit 13 --seed 1");

        assertThat(run.faults().faults()).extracting(fault -> fault.kind()).contains("partition");
    }

    @Test
    @Nightly
    void a_chart_is_linearizable_under_partitions_kills_and_pauses() throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results, 0, "run" + CHART + " --faults partition,kill,pause --rate 30 --time-limit 45 --seed 1");

        assertThat(run.faults().faults()).extracting(fault -> fault.kind()).contains("partition", "kill", "pause");
    }

    @Test
    @Nightly
    void serializable_reads_of_a_stateful_set_are_found_stale() throws IOException, InterruptedException {
        assertStaleReads(PLAIN);
    }

    @Test
    @Nightly
    void serializable_reads_of_a_chart_are_found_stale() throws IOException, InterruptedException {
        assertStaleReads(CHART);
    }

    private void assertStaleReads(String system) throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results,
                1,
                "run" + system
                        + " --faults partition --option reads=serializable --time-limit 60 --stop-on-violation=yes --seed 1");

        assertThat(run.output()).contains("not linearizable");
    }

    @Test
    @Nightly
    void every_shape_that_the_provider_offers_is_proved() throws IOException, InterruptedException {
        KUBERNETES.run(results, 0, "faults" + PLAIN + " --rate 20 --seed 1");
    }
}
