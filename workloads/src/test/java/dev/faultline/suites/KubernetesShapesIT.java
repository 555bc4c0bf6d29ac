package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Shard;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.kubernetes.KubernetesSystem;
import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every shape of every fault on three etcd pods. A case takes up to ten minutes, so several shards share this class. */
@ExtendWith(Containers.class)
@Isolated
@Tag("slow")
class KubernetesShapesIT {
    static final String NETWORK = "partition,slow,loss";
    static final String OTHERS = "connection,kill,pause,restart,clock,pressure,pod-delete,pod-evict,rollout-restart"
            + ",compact,defragment,move-leader,snapshot";
    static final String ONLY_IF_DEPLOYED = "disk,pod-scale,rollout-upgrade";

    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    @RegisterExtension
    final RunningEtcd running = new RunningEtcd(KUBERNETES);

    @TempDir
    Path results;

    static Stream<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        for (EtcdSource source : EtcdSource.values()) {
            cases.add(Arguments.of(source, NETWORK, "--rate 60"));
            // With less load, etcd may never reach the limit of pressure:cpu. The tools image has etcd too.
            cases.add(
                    source == EtcdSource.ATTACHED
                            ? Arguments.of(source, OTHERS, "--rate 60")
                            : Arguments.of(
                                    source,
                                    OTHERS + "," + ONLY_IF_DEPLOYED,
                                    "--rate 60 --option rollout-to=" + LocalKubernetes.TOOLS_IMAGE));
        }
        cases.add(Arguments.of(EtcdSource.MANIFESTS, "partition+kill,node-drain", "--rate 20"));
        return Shard.partOf(KubernetesShapesIT.class, cases);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void every_shape_is_proved_and_the_reads_are_linearizable(EtcdSource source, String kinds, String options)
            throws Exception {
        SystemUnderTest etcd = KubernetesSystem.of(RunningEtcd.EXAMPLE.toString())
                .kubeconfig(KUBERNETES.cluster().kubeconfig())
                .context(KUBERNETES.cluster().context())
                .build();
        List<String> onceForEachShape = Stream.of(kinds.split(",", -1))
                .flatMap(kind -> Faults.named(kind, etcd).shapes().stream()
                        .flatMap(List::stream)
                        .filter(shape ->
                                !List.of("slow-start", "flip", "truncate").contains(shape))
                        .map(shape -> kind))
                .toList();

        Harness run = KUBERNETES.run(
                results,
                0,
                "faults " + source.options(running, results) + " --faults " + kinds + " " + options + " --seed 1");

        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(run.faults().faults())
                .extracting(fault -> fault.kind())
                .containsExactlyInAnyOrderElementsOf(onceForEachShape);
    }
}
