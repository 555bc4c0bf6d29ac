package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    enum Source {
        MANIFESTS,
        CHART,
        /** As a user with the Role that doctor prints. */
        ATTACHED
    }

    private String system(Source source) throws IOException, InterruptedException {
        return switch (source) {
            case MANIFESTS -> "--system " + RunningEtcd.EXAMPLE;
            case CHART -> "--system " + TestKubernetes.EXAMPLES.resolve("etcd-chart");
            case ATTACHED -> {
                running.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());
                yield running.options(running.tester(results));
            }
        };
    }

    @Test
    void a_stateful_set_is_linearizable_under_a_partition() throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results,
                0,
                "run " + system(Source.MANIFESTS) + " --faults partition --rate 30 --time-limit 13 --seed 1");

        assertThat(run.faults().faults()).extracting(fault -> fault.kind()).contains("partition");
    }

    @Nightly
    @ParameterizedTest
    @EnumSource
    void serializable_reads_are_found_stale(Source source) throws IOException, InterruptedException {
        Harness run = KUBERNETES.run(
                results,
                1,
                "run " + system(source) + " --faults partition --option reads=serializable --rate 60 --time-limit 60"
                        + " --stop-on-violation=yes --seed 1");

        assertThat(run.output()).contains("not linearizable");
    }

    /** Attaching refuses the kinds that its last row leaves out. */
    @Nightly
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        MANIFESTS | partition,loss,connection,partition+kill
        MANIFESTS | slow,clock,pause,kill,restart
        MANIFESTS | pod-delete,pod-evict,pod-scale,rollout-restart,rollout-upgrade,node-drain
        CHART     | partition,loss,connection,partition+kill
        CHART     | slow,clock,pause,kill,restart
        CHART     | pod-delete,pod-evict,pod-scale,rollout-restart,rollout-upgrade,node-drain
        ATTACHED  | partition,loss,connection,partition+kill
        ATTACHED  | slow,clock,pause,kill,restart
        ATTACHED  | pod-delete,pod-evict,rollout-restart
        """)
    void every_shape_is_proved_and_the_reads_are_linearizable(Source source, String kinds) throws Exception {
        // The tools image has etcd too.
        String upgrade = kinds.contains("upgrade") ? " --option rollout-to=" + LocalKubernetes.TOOLS_IMAGE : "";

        Harness run = KUBERNETES.run(
                results, 0, "faults " + system(source) + " --faults " + kinds + upgrade + " --rate 20 --seed 1");

        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(run.faults().faults())
                .extracting(fault -> fault.kind())
                .containsExactlyElementsOf(onceForEachShape(kinds));
    }

    private static List<String> onceForEachShape(String kinds) {
        return Stream.of(kinds.split(",", -1))
                .flatMap(kind -> Faults.named(kind).shapes().stream()
                        .flatMap(List::stream)
                        .filter(shape -> !shape.equals("slow-start"))
                        .map(shape -> kind))
                .toList();
    }

    @Test
    @Nightly
    void a_hunt_finds_the_stale_reads_and_repeats_its_finding() throws IOException, InterruptedException {
        Harness hunt = KUBERNETES.run(
                results,
                1,
                "hunt " + system(Source.MANIFESTS) + " --workload register --option reads=serializable"
                        + " --faults partition --budget 5m --shrink-time 0 --seed 1");

        assertThat(hunt.output()).contains("not linearizable", "again, attempt 1");
    }
}
