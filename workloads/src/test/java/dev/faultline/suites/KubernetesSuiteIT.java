package dev.faultline.suites;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.junit.ChaosTest;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.kubernetes.KubernetesSystem;
import dev.faultline.workloads.register.Register;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** A suite as the manual shows it. It is nested so that the cluster exists before the system reads the kubeconfig. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Isolated
@Order(TestKubernetes.LAST)
@Tag("slow")
class KubernetesSuiteIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    @BeforeAll
    static void startCluster() {
        KUBERNETES.requireCluster();
    }

    @Nested
    @ChaosTest(
            workload = Register.class,
            faults = {"kill", "pod-delete"},
            targets = "leader",
            rate = 30,
            seconds = 45,
            seed = 1)
    class WithCommands {
        static final SystemUnderTest SYSTEM = KubernetesSystem.of(RunningEtcd.EXAMPLE.toString())
                .settings(Path.of("src/test/resources/kubernetes/etcd-commands.yaml"))
                .kubeconfig(KUBERNETES.cluster().kubeconfig())
                .context(KUBERNETES.cluster().context())
                .build();

        @Test
        void the_reads_are_linearizable_when_the_leader_is_killed_or_deleted(ChaosRun run) {
            assertThat(run).isValid().everyFaultProved().injected("kill", "pod-delete");
            assertThat(run.faults().faults())
                    .allSatisfy(fault -> assertThat(fault.targets()).isEqualTo(fault.leaders()));
        }
    }
}
