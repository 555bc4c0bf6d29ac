package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which a run could leave an attached workload broken. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesHarmIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final Duration GUARANTEE = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PACE = Duration.ofSeconds(1);
    private static final String ETCD = "docker.io/faultline/etcd:latest";
    private static final String KILL =
            "{\"atMillis\": 2000, \"holdMillis\": 1000, \"kind\": \"kill\", \"targets\": [\"n1\"]}";

    @RegisterExtension
    final RunningEtcd etcd = new RunningEtcd(KUBERNETES);

    private final Kubectl admin = Kubectl.of(KUBERNETES.cluster());

    @TempDir
    Path directory;

    /** Without the liveness probe, which would end a pause. */
    private void startEtcd(UnaryOperator<String> change) throws IOException, InterruptedException {
        etcd.start(RunningEtcd.OPT_IN, change.apply(RunningEtcd.manifests().replaceFirst(" *livenessProbe:.*\n", "")));
    }

    private Harness attach(Kubectl user, int seconds, String faults, String... options) throws IOException {
        Path schedule =
                Files.writeString(directory.resolve("schedule.json"), "{\"version\": 2, \"faults\": [" + faults + "]}");
        return KUBERNETES.start(
                directory,
                "run --seed=1 --rate=30 --time-limit=" + seconds + " --schedule=" + schedule + " "
                        + (etcd.options(user) + " " + String.join(" ", options)).strip());
    }

    private void awaitReadiness(Duration limit, String expected) {
        await().atMost(limit)
                .pollInterval(PACE)
                .until(() -> etcd.ofPods("status.containerStatuses[0].ready"), expected::equals);
    }

    private static List<String> containerd(String arguments) throws IOException, InterruptedException {
        return Harness.lines(
                ("docker exec " + KUBERNETES.cluster().controlPlane() + " ctr -n k8s.io " + arguments).split(" ", -1));
    }

    private void killTools(String pod, String name) throws IOException, InterruptedException {
        String id = etcd.kubectl("get pod " + pod + " -o jsonpath={.status.ephemeralContainerStatuses[?(@.name=='"
                + name + "')].containerID}");
        assertThat(containerd("tasks kill --all --signal KILL " + id.replace("containerd://", "")))
                .isEmpty();
    }

    /** Makes the API server deny requests in the namespace for which the expression is false. */
    private void require(String rules, String expression) throws IOException, InterruptedException {
        admin.run("apply -f -", """
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: harm}
            spec:
              matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], %s}]}
              validations: [{expression: "%s"}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: harm}
            spec:
              policyName: harm
              validationActions: [Deny]
              matchResources: {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}}
            """.formatted(rules, expression, etcd.namespace()));
    }

    @AfterEach
    void removePolicy() throws IOException, InterruptedException {
        admin.run("delete --ignore-not-found validatingadmissionpolicies,validatingadmissionpolicybindings harm");
    }

    @ParameterizedTest(name = "the harness survives: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("release")
    void a_partition_and_a_pause_end_within_a_minute_after_their_tools_are_killed(boolean harnessSurvives)
            throws Exception {
        startEtcd(text -> text);
        Harness run = attach(etcd.tester(directory), 600, """
            {"atMillis": 1000, "holdMillis": 500000, "kind": "partition", "shape": "one", "targets": ["n1"], "sides": [["n1"], ["n2", "n3"]]},
            {"atMillis": 2000, "holdMillis": 500000, "kind": "pause", "targets": ["n2"]}""");
        // On a busy machine, the pods can fail their readiness probes before any fault is in place.
        await().atMost(PATIENCE)
                .pollInterval(PACE)
                .untilAsserted(() -> assertThat(run.output()).contains("partition etcd-0 |", "pause etcd-1"));
        awaitReadiness(PATIENCE, "false false false");

        if (!harnessSurvives) {
            run.kill();
        }
        killTools("etcd-0", "faultline-network-0");
        killTools("etcd-1", "faultline-process-1");

        // While the harness lives, the other pods still drop the packets of the first.
        String ready = harnessSurvives ? "false true true" : "true true true";
        await().atMost(GUARANTEE).pollInterval(PACE).untilAsserted(() -> {
            assertThat(etcd.ofPods("status.containerStatuses[0].ready")).isEqualTo(ready);
            assertThat(etcd.kubectl("logs etcd-0 -c faultline-network-0-undo")).contains("removed the firewall rules");
        });
        if (harnessSurvives) {
            run.signal("TERM");
            assertThat(run.exitCode()).as(run.output()).isEqualTo(2);
            awaitReadiness(GUARANTEE, "true true true");
        }
        assertThat(etcd.ofPods("status.containerStatuses[0].restartCount")).isEqualTo("0 0 0");
    }

    @Test
    void a_denied_undo_is_not_reported_as_done_and_the_watchdog_keeps_trying() throws Exception {
        startEtcd(text -> text);
        require("operations: [UPDATE], resources: [pods]", "!oldObject.spec.containers[0].image.startsWith('HELD')");

        // The pod cannot come back while the policy holds, so a longer wait would show nothing more.
        Harness run = attach(etcd.tester(directory), 5, KILL, "--recovery-time=10s");

        assertThat(run.exitCode()).as(run.output()).isEqualTo(2);
        assertThat(run.output()).contains("FAILED", "denied request").doesNotContain("faults and tools removed");
        await().atMost(GUARANTEE)
                .pollInterval(PACE)
                .until(() ->
                        etcd.kubectl("logs -l faultline.dev/role=watchdog").split("HTTP status 422", -1).length > 2);
        removePolicy();
        awaitReadiness(GUARANTEE, "true true true");
    }

    @Test
    @Tag("release")
    void deletions_and_evictions_carry_the_uid_of_their_pod() throws Exception {
        startEtcd(text -> text);
        require(
                "operations: [CREATE, DELETE], resources: [pods, pods/eviction]",
                "!request.userInfo.username.endsWith('tester') || !request.name.startsWith('etcd')"
                        + " || (request.operation == 'DELETE' ? request.options : object.deleteOptions).preconditions.uid != ''");
        Kubectl tester = etcd.tester(directory);
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(
                                () -> tester.run("-n " + etcd.namespace() + " delete pod etcd-0 --dry-run=server"))
                        .hasMessageContaining("denied"));

        Harness run = attach(tester, 30, """
            {"atMillis": 2000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n1"]},
            {"atMillis": 20000, "holdMillis": 1000, "kind": "pod-evict", "targets": ["n2"]}""");

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    @Test
    void a_killed_pod_gets_its_original_image_name_if_the_node_cannot_pull_the_other() throws Exception {
        startEtcd(text -> text);
        String byDigest = etcd.kubectl("get pod etcd-0 -o jsonpath={.status.containerStatuses[0].imageID}");
        Harness run = attach(etcd.tester(directory), 30, """
            {"atMillis": 2000, "holdMillis": 12000, "kind": "kill", "targets": ["n1"]}""");
        await().atMost(PATIENCE)
                .until(
                        () -> etcd.ofPods("status.containerStatuses[0].state.waiting.reason"),
                        "InvalidImageName"::equals);
        containerd("images rm " + byDigest);
        try {

            assertThat(run.exitCode()).as(run.output()).isZero();
            assertThat(etcd.kubectl("get events")).contains("ErrImageNeverPull");
            assertThat(etcd.ofPods("spec.containers[0].image"))
                    .isEqualTo("faultline/etcd faultline/etcd faultline/etcd");
        } finally {
            containerd("images tag " + ETCD + " " + byDigest);
        }
    }

    @Test
    void a_tag_that_may_move_is_refused_and_one_that_has_moved_ends_the_faults() throws Exception {
        String moving = "faultline.test/moving:latest";
        containerd("images tag --force " + ETCD + " " + moving);
        startEtcd(text -> text.replace("image: faultline/etcd", "image: " + moving)
                .replace("Policy: Never", "Policy: IfNotPresent"));
        Kubectl tester = etcd.tester(directory);
        String deletions = """
            {"atMillis": 2000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n1"]},
            {"atMillis": 20000, "holdMillis": 1000, "kind": "pod-delete", "targets": ["n2"]}""";
        try {
            Harness refused = attach(tester, 30, deletions);
            assertThat(refused.exitCode()).isEqualTo(254);
            assertThat(refused.output()).contains("may be a newer version", "faultline.dev/fixed-tags");

            etcd.kubectl("annotate statefulset etcd faultline.dev/fixed-tags=true");
            containerd("images tag --force " + LocalKubernetes.TOOLS_IMAGE + " " + moving);
            Harness run = attach(tester, 30, deletions);

            assertThat(run.exitCode()).as(run.output()).isEqualTo(2);
            assertThat(run.output()).contains("it runs ANOTHER image");
            String[] images = etcd.ofPods("status.containerStatuses[0].imageID").split(" ", -1);
            assertThat(images[1]).isEqualTo(images[2]).isNotEqualTo(images[0]);
        } finally {
            containerd("images rm " + moving);
        }
    }

    @Test
    void a_value_from_a_secret_is_masked_in_the_log_of_a_sidecar() throws Exception {
        startEtcd(
                text -> text.replace("  volumeClaimTemplates:", """
                        - name: talker
                          image: faultline/etcd
                          imagePullPolicy: Never
                          env: [{name: WORD, valueFrom: {secretKeyRef: {name: words, key: first}}}]
                          command: [sh, -c, 'while sleep 1; do echo "I say $WORD"; done']
                  volumeClaimTemplates:\
                """)
                        + "---\n{apiVersion: v1, kind: Secret, metadata: {name: words}, stringData: {first: made-up-for-a-test}}");

        Harness run = attach(etcd.tester(directory), 12, "");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.storedText()).contains("I say ***").doesNotContain("made-up-for-a-test");
    }
}
