package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.kubernetes.KubernetesSystem;
import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Proves each shape of a fault once, on three etcd pods. {@link KubernetesPrivilegedFaultsIT} has pressure and disk faults,
 * {@link KubernetesNodesIT} has node failures, and {@link KubernetesSafetyIT} has deletions, evictions and rolling restarts.
 */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Isolated
@Order(TestKubernetes.LAST)
@Tag("slow")
class KubernetesShapesIT {
    private static final String DEPLOYED = "--system " + RunningEtcd.EXAMPLE;

    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    @RegisterExtension
    final RunningEtcd running = new RunningEtcd(KUBERNETES);

    @TempDir
    Path results;

    @Test
    void network_faults_are_proved_by_a_user_who_attaches_with_the_printed_role() throws Exception {
        running.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());

        assertEveryShapeIsProved(
                "partition,slow,loss,connection", running.options(running.tester(results)) + " --rate 60");
    }

    @Test
    void faults_of_processes_and_actions_are_proved() throws Exception {
        assertEveryShapeIsProved(
                "kill,pause,restart,clock,compact,defragment,move-leader,snapshot", DEPLOYED + " --rate 60");
    }

    @Test
    void a_kill_during_a_partition_is_proved() throws Exception {
        assertEveryShapeIsProved("partition+kill", DEPLOYED + " --rate 20");
    }

    @Test
    @Tag("release")
    void scaling_an_upgrade_and_a_drain_are_proved() throws Exception {
        // The tools image has etcd too.
        assertEveryShapeIsProved(
                "pod-scale,rollout-upgrade,node-drain",
                DEPLOYED + " --rate 20 --option rollout-to=" + LocalKubernetes.TOOLS_IMAGE);
    }

    private void assertEveryShapeIsProved(String kinds, String options) throws Exception {
        SystemUnderTest etcd = KubernetesSystem.of(RunningEtcd.EXAMPLE.toString())
                .kubeconfig(KUBERNETES.cluster().kubeconfig())
                .context(KUBERNETES.cluster().context())
                .build();
        List<String> onceForEachShape = Stream.of(kinds.split(",", -1))
                .flatMap(kind -> Faults.named(kind, etcd).shapes().stream()
                        .flatMap(List::stream)
                        .filter(shape -> !shape.equals("slow-start"))
                        .map(shape -> kind))
                .toList();

        Harness run = KUBERNETES.run(results, 0, "faults --faults " + kinds + " " + options + " --seed 1");

        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(run.faults().faults())
                .extracting(fault -> fault.kind())
                .containsExactlyInAnyOrderElementsOf(onceForEachShape);
    }
}
