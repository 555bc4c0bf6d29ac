package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of the Kubernetes API. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesApiFaultsIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final Path ETCD = TestKubernetes.EXAMPLES.resolve("etcd");
    private static final Path SHOP = TestKubernetes.EXAMPLES.resolve("shop");

    private static boolean shopBuilt;

    @TempDir
    Path directory;

    private Harness run(Path system, String options, String faults) throws IOException, InterruptedException {
        Path schedule =
                Files.writeString(directory.resolve("schedule.json"), "{\"version\": 1, \"faults\": [" + faults + "]}");
        Harness run = KUBERNETES.start(
                directory, "run --seed=1 --rate=30 --system=" + system + " --schedule=" + schedule + " " + options);
        run.exitCode();
        return run;
    }

    /** The etcd example with a change to its manifest. */
    private Path etcd(UnaryOperator<String> change) throws IOException {
        Path system = Files.createDirectory(directory.resolve("etcd"));
        Files.copy(ETCD.resolve("faultline.yaml"), system.resolve("faultline.yaml"));
        Files.writeString(system.resolve("etcd.yaml"), change.apply(Files.readString(ETCD.resolve("etcd.yaml"))));
        return system;
    }

    private static Path shop() throws IOException, InterruptedException {
        if (!shopBuilt) {
            ShopIT.buildImages();
            shopBuilt = true;
        }
        KUBERNETES.load("faultline/shop-app", "faultline/published-mongodb:8.3.7");
        return SHOP;
    }

    private static FaultsRecord.Proof proof(Harness run, int fault) throws IOException {
        return Objects.requireNonNull(run.faults().faults().get(fault).proof(), run.output());
    }

    @Test
    void an_upgrade_is_proved_only_if_the_image_differs() throws Exception {
        // The tools image has etcd too. The first name is another spelling of the present image.
        String other = "docker.io/faultline/etcd:latest," + LocalKubernetes.TOOLS_IMAGE;
        Harness run = run(ETCD, "--time-limit=80 --option=rollout-to=" + other, """
                {"atMillis": 2000, "holdMillis": 2000, "kind": "rollout-upgrade", "targets": ["n1"]},
                {"atMillis": 40000, "holdMillis": 2000, "kind": "rollout-upgrade", "targets": ["n1"]}""");

        assertThat(proof(run, 0).proved()).isFalse();
        assertThat(proof(run, 0).summary()).contains("the SAME image");
        assertThat(proof(run, 1).proved()).as(run.output()).isTrue();
        assertThat(run.verdict().verdict()).isEqualTo("unknown");
    }

    @Test
    void a_restart_by_the_liveness_probe_is_an_effect_of_the_pause() throws Exception {
        Path system = etcd(text -> text.replace("periodSeconds: 10", "periodSeconds: 2"));
        Harness run = run(system, "--time-limit=45", """
                {"atMillis": 10000, "holdMillis": 25000, "kind": "pause", "targets": ["n2"]}""");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(proof(run, 0).summary()).contains("failed its liveness probe");
    }

    @Test
    void a_deployment_is_scaled_both_ways_and_a_deleted_pod_is_followed() throws Exception {
        Harness run = run(shop(), "--values=" + SHOP.resolve("graceful.yaml") + " --workload=set --time-limit=80", """
                {"atMillis": 2000, "holdMillis": 3000, "kind": "pod-scale", "shape": "up", "targets": ["app"]},
                {"atMillis": 28000, "holdMillis": 3000, "kind": "pod-scale", "shape": "down", "targets": ["app"]},
                {"atMillis": 55000, "holdMillis": 3000, "kind": "pod-delete", "targets": ["app-1"]}""");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(proof(run, 0).measurements()).containsEntry("podsDuring", 3);
        assertThat(proof(run, 1).measurements()).containsEntry("podsDuring", 1);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"values.yaml, invalid", "graceful.yaml, valid"})
    void only_the_graceful_shop_drops_no_request_in_a_rolling_restart(String values, String verdict) throws Exception {
        Harness run = run(
                shop(),
                "--values=" + SHOP.resolve(values)
                        + " --workload=set --op-timeout=3s --time-limit=5 --objective=success-rate>=100%",
                """
                {"atMillis": 3000, "holdMillis": 3000, "kind": "rollout-restart", "targets": ["app"]}""");

        assertThat(run.verdict().verdict()).as(run.output()).isEqualTo(verdict);
        assertThat(proof(run, 0).proved()).isTrue();
        assertThat(run.output()).doesNotContain("were lost");
        assertThat(Files.readAllLines(run.folder().history()).stream().dropWhile(line -> !line.contains(":f :heal")))
                .as("the load outlasted its time limit, and lasted until the end of the rollout")
                .anyMatch(line -> line.contains(":f :add"));
        assertThat(Files.readString(run.folder().report())).contains("Killing");
    }

    @Test
    @Tag("release")
    void the_next_run_removes_what_a_killed_run_has_created_outside_its_namespace() throws Exception {
        Kubectl admin = Kubectl.of(KUBERNETES.cluster());
        Path system = etcd(text -> text + """
            ---
            {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: etcd-extra}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: etcd-extra, namespace: default}}
            """);
        String command = "run --system=" + system + " --seed=1 --rate=30 --faults=pod-evict --allow=cluster-wide";
        String extras = "get clusterrole,configmap --field-selector=metadata.name=etcd-extra --output=name";
        assertThat(KUBERNETES.run(directory, 254, command).output()).contains("ConfigMap etcd-extra in default");

        Harness killed = KUBERNETES.start(directory, command + ",namespace/default");
        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> admin.run(extras).lines().count() == 2);
        } finally {
            killed.kill();
        }
        Harness next = KUBERNETES.run(directory, 0, command + ",namespace/default --time-limit=15 --safety-only");

        assertThat(next.output()).contains("leftovers of an aborted run");
        assertThat(admin.run(extras)).isEmpty();
    }
}
