package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The guards for a shared Kubernetes cluster. */
@ExtendWith(Containers.class)
@Nightly
@Isolated
class KubernetesSafetyIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final Path ETCD = TestKubernetes.EXAMPLES.resolve("etcd");
    private static final Duration GUARANTEE = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PACE = Duration.ofSeconds(1);

    private final Kubectl admin = Kubectl.of(KUBERNETES.cluster());
    private final String namespace = "safety-" + UUID.randomUUID().toString().substring(0, 8);
    private final List<Harness> started = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void cleanUp() throws IOException, InterruptedException {
        for (Harness harness : started) {
            harness.kill();
        }
        admin.run("delete namespace --ignore-not-found --wait=false " + namespace);
    }

    private String kubectl(String arguments) throws IOException, InterruptedException {
        return admin.run("-n " + namespace + " " + arguments);
    }

    /** Starts etcd without its liveness probe, which would end a pause in the watchdog's place. */
    private void startEtcd(String labels) throws IOException, InterruptedException {
        admin.run("create namespace " + namespace);
        admin.run("label namespace " + namespace + " " + labels);
        admin.run(
                "-n " + namespace + " apply -f -",
                Files.readString(ETCD.resolve("etcd.yaml")).replaceFirst(" *livenessProbe:.*\n", ""));
        kubectl("rollout status statefulset/etcd --timeout=2m");
    }

    /** A user who has nothing but the Role that doctor prints. */
    private Kubectl tester() throws IOException, InterruptedException {
        admin.run(
                "apply -f -",
                String.join(
                        "\n",
                        Terminal.run("doctor", "--role", "--namespace", namespace)
                                .out()));
        kubectl("create serviceaccount tester");
        kubectl("create rolebinding tester --role=faultline --serviceaccount=" + namespace + ":tester");
        Path file = Files.copy(admin.kubeconfig(), directory.resolve("kubeconfig"));
        Kubectl tester = new Kubectl(admin.program(), file, admin.context());
        tester.run("config set-credentials tester --token=" + kubectl("create token tester"));
        tester.run("config set-context " + admin.context() + " --user=tester");
        assertThat(tester.run("auth whoami")).contains(namespace + ":tester");
        return tester;
    }

    private Harness start(Kubectl user, String options) throws IOException {
        List<String> words = new ArrayList<>(List.of("run", "--seed=1", "--rate=30"));
        words.addAll(user.options());
        words.addAll(List.of(options.split(" ", -1)));
        Harness harness = Harness.start(Files.createTempDirectory(directory, "results"), words.toArray(String[]::new));
        started.add(harness);
        return harness;
    }

    private Harness attach(Kubectl user, String options) throws IOException {
        return start(
                user,
                "--system=statefulset/etcd --namespace=" + namespace + " --settings=" + ETCD.resolve("faultline.yaml")
                        + " " + options);
    }

    private Terminal.Ended doctor(Kubectl user) {
        return Terminal.run("doctor", user.options().get(0), user.options().get(1), "--namespace", namespace);
    }

    private static void assertRefused(Harness run, String... words) throws IOException, InterruptedException {
        assertThat(run.exitCode()).as(run.output()).isEqualTo(254);
        assertThat(run.output()).contains(words);
    }

    private static void assertValid(Harness run, String... kinds) throws IOException, InterruptedException {
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.faults().faults()).extracting(fault -> fault.kind()).contains(kinds);
    }

    private String objectsOfFaultline() throws IOException, InterruptedException {
        return String.join(
                " ",
                kubectl("get pods,services,configmaps,jobs,serviceaccounts,roles,rolebindings -o name")
                        .lines()
                        .filter(name -> name.contains("/faultline-"))
                        .toList());
    }

    private void awaitNothingLeft() {
        await().atMost(PATIENCE).pollInterval(PACE).until(this::objectsOfFaultline, String::isEmpty);
    }

    private String ofEtcdPods(String field) throws IOException, InterruptedException {
        return kubectl("get pods -l app=etcd -o jsonpath={.items[*]." + field + "}");
    }

    @Test
    void a_user_with_the_printed_role_attaches_once_the_namespace_has_opted_in() throws Exception {
        startEtcd("team=storage");
        Kubectl tester = tester();
        assertRefused(attach(tester, "--faults=pod-delete"), "has not opted in");
        assertThat(doctor(tester).code()).isOne();

        admin.run("label namespace " + namespace + " faultline.dev/allow-faults=true");
        assertThat(doctor(tester).code()).isZero();
        assertRefused(attach(tester, "--faults=pod-scale"), "pod-scale", "could lose its data");
        Harness dry = attach(tester, "--faults=kill --dry-run");
        assertThat(dry.exitCode()).isZero();
        assertThat(dry.output()).contains("attach to StatefulSet etcd", "hold it down");
        Harness plain = attach(tester, "--faults=pod-evict --dry-run");
        assertThat(plain.exitCode()).isZero();
        assertThat(plain.output()).contains("evict pods").doesNotContain("ephemeral");
        assertThat(objectsOfFaultline()).isEmpty();

        Path schedule = schedule("""
                {"atMillis": 2000, "holdMillis": 3000, "kind": "partition", "shape": "one", "targets": ["n1"],
                 "sides": [["n1"], ["n2", "n3"]]},
                {"atMillis": 9000, "holdMillis": 3000, "kind": "kill", "targets": ["n2"]},
                {"atMillis": 20000, "holdMillis": 2000, "kind": "pod-evict", "targets": ["n3"]}""");
        assertValid(attach(tester, "--time-limit=50 --schedule=" + schedule), "partition", "kill", "pod-evict");
        awaitNothingLeft();
        assertThat(ofEtcdPods("status.ephemeralContainerStatuses[*].state.running"))
                .isEmpty();
    }

    @Test
    void under_restricted_the_api_faults_run_and_the_others_are_refused_by_name() throws Exception {
        startEtcd("faultline.dev/allow-faults=true pod-security.kubernetes.io/enforce=restricted");
        Kubectl tester = tester();
        assertThat(doctor(tester).out())
                .anyMatch(line -> line.contains("no partition, slow") && line.contains("level restricted"));
        assertRefused(
                attach(tester, "--faults=pod-delete,partition"), "partition is not available", "level restricted");
        assertThat(objectsOfFaultline()).isEmpty();

        Path schedule = schedule("""
                {"atMillis": 2000, "holdMillis": 2000, "kind": "pod-delete", "targets": ["n1"]},
                {"atMillis": 15000, "holdMillis": 2000, "kind": "pod-evict", "targets": ["n2"]},
                {"atMillis": 28000, "holdMillis": 2000, "kind": "rollout-restart", "targets": ["n1"]}""");
        assertValid(
                attach(tester, "--time-limit=75 --schedule=" + schedule), "pod-delete", "pod-evict", "rollout-restart");
        assertThat(ofEtcdPods("spec.ephemeralContainers")).isEmpty();
        awaitNothingLeft();
    }

    @Test
    void a_partition_a_pause_and_a_held_down_pod_end_within_a_minute_of_kill_9() throws Exception {
        startEtcd("faultline.dev/allow-faults=true");
        Kubectl tester = tester();
        Path schedule = schedule("""
                {"atMillis": 1000, "holdMillis": 500000, "kind": "partition", "shape": "one", "targets": ["n1"],
                 "sides": [["n1"], ["n2", "n3"]]},
                {"atMillis": 2000, "holdMillis": 500000, "kind": "pause", "targets": ["n2"]},
                {"atMillis": 3000, "holdMillis": 500000, "kind": "kill", "targets": ["n3"]}""");
        Harness run = attach(tester, "--time-limit=600 --schedule=" + schedule);
        String readiness = "status.containerStatuses[0].ready";
        await().atMost(PATIENCE)
                .pollInterval(PACE)
                .until(() -> ofEtcdPods("spec.containers[0].image").contains("HELD-DOWN"));
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> ofEtcdPods(readiness), "false false false"::equals);
        assertRefused(attach(tester, "--faults=pod-delete"), "is in use by the run");

        run.kill();
        long killed = System.nanoTime();

        // A member of etcd is ready only while it is connected to a leader.
        await().atMost(GUARANTEE).pollInterval(PACE).until(() -> ofEtcdPods(readiness), "true true true"::equals);
        System.out.println("all pods were ready "
                + Duration.ofNanos(System.nanoTime() - killed).toSeconds() + " s after the kill");
        assertThat(ofEtcdPods("status.containerStatuses[0].restartCount")).isEqualTo("0 0 1");
        assertThat(objectsOfFaultline()).contains("configmap/faultline-watchdog");
        assertValid(attach(tester, "--faults=partition --targets=one --time-limit=15"), "partition");
        awaitNothingLeft();
    }

    @Test
    void a_replica_count_is_restored_after_kill_9_and_the_next_start_deletes_the_namespace() throws Exception {
        Path schedule = schedule("""
                {"atMillis": 1000, "holdMillis": 500000, "kind": "pod-scale", "shape": "down", "targets": ["n3"]}""");
        Harness run = start(admin, "--system=" + ETCD + " --time-limit=600 --schedule=" + schedule);
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> run.hasRecorded("scale the workload"));
        String own = run.output().replaceFirst("(?s).*in the namespace (faultline-\\w+).*", "$1");
        String ready = "-n " + own + " get statefulset etcd -o jsonpath={.spec.replicas}/{.status.readyReplicas}";
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> admin.run(ready), "2/2"::equals);

        run.kill();

        await().atMost(GUARANTEE).pollInterval(PACE).until(() -> admin.run(ready), "3/3"::equals);
        Harness next = start(admin, "--system=" + ETCD + " --time-limit=3");
        assertThat(next.exitCode()).as(next.output()).isZero();
        await().atMost(PATIENCE)
                .pollInterval(PACE)
                .until(() -> admin.run("get namespace --ignore-not-found " + own), String::isEmpty);
    }

    private Path schedule(String faults) throws IOException {
        return Files.writeString(directory.resolve("schedule.json"), "{\"version\": 2, \"faults\": [" + faults + "]}");
    }
}
