package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Faults that need several nodes. This suite replaces the shared cluster by one with a control plane and two other nodes. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST + 1)
class KubernetesNodesIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(3);

    @TempDir
    Path results;

    private String etcd(int pods) throws IOException {
        return " --seed=1 --rate=20 --system=" + TestKubernetes.EXAMPLES.resolve("etcd-chart") + " --values="
                + Files.writeString(results.resolve("values.yaml"), "replicas: " + pods);
    }

    @Test
    @Tag("release")
    void etcd_keeps_its_data_through_an_isolated_and_a_stopped_node() throws Exception {
        Harness run = KUBERNETES.run(results, 0, "faults --faults=node-failure" + etcd(1));

        assertThat(run.verdict().verdict()).isEqualTo("valid");
        assertThat(run.output())
                .contains("the old pod still ran while its successor", "the old pod did not run while its successor");
    }

    @Test
    void a_disruption_budget_refuses_the_second_eviction_and_a_drain_moves_a_pod() throws Exception {
        Path schedule = Files.writeString(results.resolve("schedule.json"), """
                {"version": 1, "faults": [
                {"atMillis": 3000, "holdMillis": 2000, "kind": "pod-evict", "targets": ["n1", "n2"]},
                {"atMillis": 25000, "holdMillis": 2000, "kind": "node-drain", "targets": ["n3"]}]}""");

        Harness run = KUBERNETES.run(
                results,
                0,
                "run --seed=1 --rate=30 --time-limit=60 --safety-only --system=" + RunningEtcd.EXAMPLE + " --schedule="
                        + schedule);

        List<FaultsRecord.Proof> proofs = run.faults().faults().stream()
                .map(fault -> Objects.requireNonNull(fault.proof()))
                .toList();
        assertThat(proofs.get(0).measurements()).containsEntry("evicted", 1).containsEntry("refusedByBudget", 1);
        assertThat(proofs.get(1).summary()).contains("was cordoned", "its successor");
        assertThat(Kubectl.of(KUBERNETES.cluster()).run("get nodes")).doesNotContain("SchedulingDisabled");
        assertThat(Files.readString(run.folder().events())).contains("kubernetes:Killing");
    }

    @Test
    void a_cluster_without_a_spare_node_is_refused() throws Exception {
        assertThat(KUBERNETES
                        .run(results, 254, "run --faults=node-failure" + etcd(2))
                        .output())
                .contains("node-failure", "--nodes 4");
    }

    @Test
    @Tag("release")
    void the_next_run_repairs_the_node_that_a_killed_run_has_left_failed() throws Exception {
        Kubectl admin = Kubectl.of(KUBERNETES.cluster());
        Harness killed = KUBERNETES.start(
                results, "run --faults=node-failure:isolate --fault-hold=100s --time-limit=200" + etcd(1));
        try {
            await().atMost(Duration.ofMinutes(2)).until(() -> killed.hasRecorded("force-delete"));
        } finally {
            killed.kill();
        }
        String[] addresses =
                admin.run("get nodes -o jsonpath={..addresses[0].address}").split(" ", -1);
        assertThat(addresses).anyMatch(address -> !KUBERNETES.cluster().answers(address));

        KUBERNETES.run(results, 0, "run --faults=pod-delete --time-limit=12" + etcd(1));

        assertThat(addresses).hasSize(3).allMatch(KUBERNETES.cluster()::answers);
        assertThat(admin.run("get nodes -o jsonpath={..taints}")).doesNotContain("failed");
    }
}
