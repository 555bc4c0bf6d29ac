package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three etcd pods on a local Kubernetes cluster of one node. */
@ExtendWith(Containers.class)
@Isolated
class KubernetesIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    @RegisterExtension
    final RunningEtcd running = new RunningEtcd(KUBERNETES);

    @TempDir
    Path results;

    private String system(EtcdSource source) throws IOException, InterruptedException {
        return source.options(running, results);
    }

    @Test
    void a_stateful_set_is_linearizable_under_a_partition() throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results,
                0,
                "run " + system(EtcdSource.MANIFESTS) + " --faults partition --rate 30 --time-limit 13 --seed 1");

        assertThat(run.faults().faults()).extracting(fault -> fault.kind()).contains("partition");
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void serializable_reads_are_found_stale(EtcdSource source) throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results,
                1,
                "run " + system(source) + " --faults partition --option reads=serializable --rate 60 --time-limit 60"
                        + " --stop-on-violation=yes --seed 1");

        assertThat(run.output()).contains("not linearizable");
    }

    @Test
    @Tag("slow")
    void the_faults_command_takes_every_kind_that_needs_no_opt_in() throws Exception {
        Harness run = KUBERNETES.start(
                results,
                "faults " + system(EtcdSource.MANIFESTS) + " --option rollout-to=" + LocalKubernetes.TOOLS_IMAGE);
        await().atMost(Duration.ofMinutes(1)).until(() -> run.output().contains("\n") || !run.isAlive());
        run.interrupt();
        run.exitCode();

        String headline = run.output().lines().findFirst().orElseThrow();
        assertThat(headline.replaceFirst(".* op/s \\S+ ", "").split(" ", -1))
                .containsExactlyInAnyOrder((KubernetesShapesIT.NETWORK + "," + KubernetesShapesIT.OTHERS + ","
                                + KubernetesShapesIT.ONLY_IF_DEPLOYED)
                        .split(",", -1));
    }

    @Test
    @Tag("slow")
    void a_hunt_finds_the_stale_reads_and_repeats_its_finding() throws IOException, InterruptedException {
        Harness hunt = KUBERNETES.run(
                results,
                1,
                "hunt " + system(EtcdSource.MANIFESTS) + " --workload register --option reads=serializable"
                        + " --faults partition --budget 5m --shrink-time 0 --seed 1");

        assertThat(hunt.output()).contains("not linearizable", "again, attempt 1");
    }
}
