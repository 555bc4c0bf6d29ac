package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Network faults during which Kubernetes replaces a pod. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesNewPodsIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String IN_TOOLS = "exec etcd-0 -c faultline-network-0 -- ";

    @RegisterExtension
    final RunningEtcd etcd = new RunningEtcd(KUBERNETES);

    @TempDir
    Path directory;

    private Harness start(String options, String faults) throws IOException {
        Path schedule =
                Files.writeString(directory.resolve("schedule.json"), "{\"version\": 2, \"faults\": [" + faults + "]}");
        return KUBERNETES.start(
                directory, "run --seed=1 --rate=30 --safety-only --schedule=" + schedule + " " + options);
    }

    private static FaultsRecord.Proof proof(Harness run, int fault) throws IOException {
        return Objects.requireNonNull(run.faults().faults().get(fault).proof(), run.output());
    }

    private static String address(Object pod) {
        return pod.toString().replaceFirst(".* at (\\S+) on .*", "$1");
    }

    @Test
    void a_partition_a_loss_and_a_slow_link_follow_a_pod_to_its_new_address() throws Exception {
        Harness run = start("--time-limit=100 --system=" + RunningEtcd.EXAMPLE, """
                {"atMillis": 3000, "holdMillis": 18000, "kind": "partition", "shape": "one", "targets": ["n1"],
                 "sides": [["n1"], ["n2", "n3"]]},
                {"atMillis": 5000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n1"]},
                {"atMillis": 40000, "holdMillis": 12000, "kind": "loss", "shape": "link", "targets": ["n2"],
                 "links": ["n3->n2"], "percent": 30},
                {"atMillis": 42000, "holdMillis": 1000, "kind": "pod-evict", "targets": ["n2"]},
                {"atMillis": 70000, "holdMillis": 15000, "kind": "slow", "shape": "link", "targets": ["n3"],
                 "links": ["n3->n1"], "latencyMillis": 300, "jitterMillis": 20},
                {"atMillis": 74000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n3"]}""");

        assertThat(run.exitCode()).as(run.output()).isZero();
        for (int pair = 0; pair < 3; pair++) {
            Map<?, ?> pods = (Map<?, ?>) proof(run, 2 * pair + 1).measurements().get("n" + (pair + 1));
            assertThat(address(pods.get("newPod"))).isNotEqualTo(address(pods.get("oldPod")));
            assertThat(proof(run, 2 * pair).summary()).contains("got a new pod at " + address(pods.get("newPod")));
        }
    }

    @ParameterizedTest(name = "the pod keeps its rules: {0}")
    @ValueSource(booleans = {true, false})
    void after_a_deletion_by_hand_the_partition_is_proved_only_if_the_new_pod_has_its_rules(boolean keepsRules)
            throws Exception {
        etcd.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());
        Harness run = start("--time-limit=45 " + etcd.options(etcd.tester(directory)), """
                {"atMillis": 3000, "holdMillis": 30000, "kind": "partition", "shape": "one", "targets": ["n1"],
                 "sides": [["n1"], ["n2", "n3"]]}""");
        try {
            awaitRules();
            etcd.kubectl("delete pod etcd-0");
            awaitRules();
            if (!keepsRules) {
                etcd.kubectl(IN_TOOLS + "iptables -w -t mangle -F FAULTLINE_IN");
            }

            assertThat(run.exitCode()).as(run.output()).isEqualTo(2);
        } finally {
            run.kill();
        }
        assertThat(proof(run, 0).proved()).as(run.output()).isEqualTo(keepsRules);
        assertThat(proof(run, 0).summary())
                .startsWith("0 of ")
                .contains(keepsRules ? "got a new pod" : "did NOT reach its successor");
        assertThat(run.output()).contains("no fault had restarted it");
    }

    private void awaitRules() {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(etcd.kubectl(IN_TOOLS + "iptables -w -t mangle -S FAULTLINE_IN"))
                        .contains("-j DROP"));
    }
}
