package dev.faultline.suites;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.kubernetes.KubernetesSystem;
import dev.faultline.workloads.register.Register;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Runs from Java, on etcd pods that reach each other only through Services, one for each pod. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Isolated
@Order(TestKubernetes.LAST)
@Tag("slow")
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
    private static final String SHARED_SERVICE = """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: all-pods}
        spec: {publishNotReadyAddresses: true, selector: {app: etcd}, ports: [{port: 2379}]}
        """;

    @RegisterExtension
    final RunningEtcd etcd = new RunningEtcd(KUBERNETES);

    @TempDir
    Path folder;

    private List<String> masqueraded = List.of();

    private static String manifests() throws IOException {
        return RunningEtcd.manifests().replaceAll("http://([^/]+)\\.etcd:2380", "http://peer-$1:2380")
                + SERVICE.formatted("etcd-0")
                + SERVICE.formatted("etcd-1")
                + SERVICE.formatted("etcd-2");
    }

    private Chaos attach(String manifests) throws IOException, InterruptedException {
        etcd.start(RunningEtcd.OPT_IN, manifests);
        KubernetesSystem system = KubernetesSystem.of("statefulset/etcd")
                .namespace(etcd.namespace())
                .settings(RunningEtcd.EXAMPLE.resolve("faultline.yaml"))
                .kubeconfig(KUBERNETES.cluster().kubeconfig())
                .context(KUBERNETES.cluster().context());
        return Chaos.test(system.build(), new Register())
                .targets("one")
                .rate(60)
                .seed(1)
                .results(folder.resolve("results"));
    }

    /** Does for these pods what kube-proxy's option {@code --masquerade-all} does for all. */
    private void masquerade() throws IOException, InterruptedException {
        masqueraded = List.of(etcd.ofPods("status.podIP").split(" "));
        changeNodes("-I");
        // An older connection would keep its source address.
        for (String node : nodes()) {
            for (String pod : masqueraded) {
                assertThat(Harness.lines("docker", "exec", node, "conntrack", "-D", "-s", pod))
                        .anyMatch(line -> line.contains("have been deleted"));
            }
        }
    }

    @AfterEach
    void stopMasquerading() throws IOException, InterruptedException {
        changeNodes("-D");
    }

    private List<String> nodes() throws IOException, InterruptedException {
        return List.of(
                etcd.kubectl("get nodes -o jsonpath={.items[*].metadata.name}").split(" "));
    }

    private void changeNodes(String action) throws IOException, InterruptedException {
        for (String node : nodes()) {
            for (String pod : masqueraded) {
                String command =
                        "docker exec %s iptables -w -t nat %s POSTROUTING -s %s -m conntrack --ctstate DNAT -j MASQUERADE";
                assertThat(Harness.lines(command.formatted(node, action, pod).split(" ")))
                        .isEmpty();
            }
        }
    }

    private static FaultsRecord.Proof proof(ChaosRun run, String kind) {
        return run.faults().faults().stream()
                .filter(fault -> fault.kind().equals(kind))
                .map(fault -> Objects.requireNonNull(fault.proof()))
                .findFirst()
                .orElseThrow();
    }

    /** A member that still heard from the others would have no stale value to return. */
    @Test
    void a_partition_holds_although_they_masquerade() throws IOException, InterruptedException {
        Chaos test = attach(manifests());
        masquerade();

        ChaosRun run = test.faults("partition:nodes")
                .option("reads", "serializable")
                .timeLimit(Duration.ofSeconds(16))
                .run();

        assertThat(run).isInvalid().because("is not linearizable").everyFaultProved();
        assertThat(proof(run, "partition").summary()).contains("Services masquerade, and each one");
    }

    @Test
    void a_partition_is_not_proved_if_a_pod_uses_a_masquerading_service_of_several_pods() throws Exception {
        String user = """
                        - name: user
                          image: faultline/etcd
                          imagePullPolicy: Never
                          command: [bash, -c, "while sleep 1; do timeout 1 bash -c ': </dev/tcp/all-pods/2379'; done"]
                  volumeClaimTemplates:\
                """;
        Chaos test = attach(manifests().replace("  volumeClaimTemplates:", user) + SHARED_SERVICE);
        masquerade();

        ChaosRun run =
                test.faults("partition:nodes").timeLimit(Duration.ofSeconds(16)).run();

        assertThat(run).isUnknown();
        assertThat(proof(run, "partition").summary()).contains("may have passed the rules", "to the Service all-pods");
    }

    @Test
    void if_they_keep_the_source_address_a_partition_is_proved_but_no_slow_or_lossy_link() throws Exception {
        ChaosRun run = attach(manifests())
                .faults("partition:nodes", "slow:link", "loss")
                .faultHold(Duration.ofSeconds(5))
                .timeLimit(Duration.ofSeconds(35))
                .run();

        assertThat(run).isUnknown();
        assertThat(proof(run, "partition").proved()).isTrue();
        assertThat(proof(run, "partition").summary()).contains("the rules also hold through Services");
        assertThat(proof(run, "slow").proved()).isFalse();
        assertThat(proof(run, "slow").measurements().get("bypasses"))
                .asString()
                .contains("packets to the Service peer-etcd-");
        assertThat(proof(run, "loss").proved()).isFalse();
        assertThat(proof(run, "loss").summary()).contains("replies through a Service pass the rules");
    }
}
