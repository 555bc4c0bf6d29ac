package dev.faultline.suites;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.kubernetes.KubernetesSystem;
import dev.faultline.workloads.register.Register;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A JUnit test of etcd pods that reach each other only through Services, one for each pod. */
@ExtendWith(Containers.class)
@Isolated
@Nightly
class KubernetesServicesIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final String SERVICE = """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: peer-%1$s}
        spec:
          publishNotReadyAddresses: true
          selector: {statefulset.kubernetes.io/pod-name: %1$s}
          ports: [{port: 2380}]
        """;

    @TempDir
    Path folder;

    private Chaos test() throws IOException {
        Path example = TestKubernetes.EXAMPLES.resolve("etcd");
        String manifests = Files.readString(example.resolve("etcd.yaml"))
                .replaceAll("http://([^/]+)\\.etcd:2380", "http://peer-$1:2380");
        Path file = Files.writeString(
                folder.resolve("etcd.yaml"),
                manifests + SERVICE.formatted("etcd-0") + SERVICE.formatted("etcd-1") + SERVICE.formatted("etcd-2"));
        KubernetesSystem system = KubernetesSystem.of(file.toString())
                .settings(example.resolve("faultline.yaml"))
                .kubeconfig(KUBERNETES.cluster().kubeconfig())
                .context(KUBERNETES.cluster().context());
        return Chaos.test(system.build(), new Register()).rate(60).seed(1).results(folder.resolve("results"));
    }

    /** A member that still heard from the others would have no stale value to return. */
    @Test
    void a_partition_holds_through_them() throws IOException, InterruptedException {
        ChaosRun run = test().faults("partition")
                .option("reads", "serializable")
                .timeLimit(Duration.ofSeconds(20))
                .run();

        assertThat(run).isInvalid().everyFaultProved();
        assertThat(Files.readString(run.folder().faults())).contains("the rules also hold through Services");
    }

    @Test
    void a_slow_link_that_the_system_bypasses_is_not_proved() throws IOException, InterruptedException {
        ChaosRun run =
                test().faults("slow:link").timeLimit(Duration.ofSeconds(12)).run();

        assertThat(run).isUnknown();
        assertThat(Files.readString(run.folder().faults())).contains("packets to the Service peer-etcd-");
    }
}
