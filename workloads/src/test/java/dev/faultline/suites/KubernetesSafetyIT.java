package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.cli.Terminal;
import dev.faultline.harness.store.FaultsRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The guards for a shared Kubernetes cluster. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesSafetyIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final Path ETCD = RunningEtcd.EXAMPLE;
    private static final String READINESS = "status.containerStatuses[0].ready";
    private static final Duration GUARANTEE = Duration.ofSeconds(60);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration PACE = Duration.ofSeconds(1);

    private static final String CLIENT = "client: etcd://{host}:{port}\nport: 2379\npeer-ports: [2380]\n";
    private static final String SCRATCH = "      volumes: [{name: scratch, emptyDir: {}}]\n      containers:";
    private static final String STRANGER = """
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: clients}
        spec: {selector: {app: etcd}, ports: [{port: 2379}]}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: stranger, labels: {app: etcd}}
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{name: idle, image: faultline/etcd, imagePullPolicy: Never, command: [sleep, infinity]}]
        """;

    @RegisterExtension
    final RunningEtcd etcd = new RunningEtcd(KUBERNETES);

    private final String namespace = etcd.namespace();
    private final Kubectl admin = Kubectl.of(KUBERNETES.cluster());

    @TempDir
    Path directory;

    /** Starts etcd without its liveness probe, which would end a pause in the watchdog's place. */
    private Kubectl startEtcd(String labels) throws IOException, InterruptedException {
        etcd.start(labels, RunningEtcd.manifests().replaceFirst(" *livenessProbe:.*\n", ""));
        return etcd.tester(directory);
    }

    private Harness start(String command) throws IOException {
        return KUBERNETES.start(Files.createTempDirectory(directory, "results"), command + " --seed=1 --rate=30");
    }

    private Harness attach(Kubectl user, String options) throws IOException {
        return start("run " + etcd.options(user) + " " + options);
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
                etcd.kubectl("get pods,services,configmaps,jobs,serviceaccounts,roles,rolebindings -o name")
                        .lines()
                        .filter(name -> name.contains("/faultline-") && !name.contains("/faultline-tested-"))
                        .toList());
    }

    private void awaitNothingLeft() {
        await().atMost(PATIENCE).pollInterval(PACE).until(this::objectsOfFaultline, String::isEmpty);
    }

    @Test
    void faults_leaves_out_pressure_when_it_attaches() throws Exception {
        Harness run = start("faults " + etcd.options(startEtcd(RunningEtcd.OPT_IN)));

        await().atMost(PATIENCE).pollInterval(PACE).until(() -> run.output().contains("without pressure"));

        assertThat(run.output().lines().filter(line -> line.startsWith("Faultline ")))
                .singleElement()
                .asString()
                .contains("partition")
                .doesNotContain("pressure");
    }

    @Test
    void the_printed_role_suffices_once_the_namespace_has_opted_in() throws Exception {
        Kubectl tester = startEtcd("team=storage");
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
    }

    @Test
    @Tag("release")
    void attaching_refuses_what_would_harm_other_pods_or_lose_data() throws Exception {
        etcd.start(RunningEtcd.OPT_IN, RunningEtcd.manifests().replace("      containers:", SCRATCH) + STRANGER);
        Kubectl tester = etcd.tester(directory);
        String settings = CLIENT + "service: clients\n";
        String throughService =
                "run " + etcd.options(tester, Files.writeString(directory.resolve("faultline.yaml"), settings));

        assertRefused(attach(tester, "--faults=rollout-restart"), "would lose its emptyDir volume scratch");
        assertRefused(attach(tester, "--leave-running"), "--leave-running: an attached workload");
        assertRefused(start(throughService + " --faults=slow:client"), "remove the setting service");
        assertRefused(start(throughService), "also selects the pod stranger");
        assertThat(etcd.ofPods("spec.ephemeralContainers")).isEmpty();
        awaitNothingLeft();
    }

    @Test
    void a_second_run_must_remove_the_data_of_the_first() throws Exception {
        Kubectl tester = startEtcd(RunningEtcd.OPT_IN);
        Path file = Files.writeString(directory.resolve("faultline.yaml"), CLIENT);
        String run = "run " + etcd.options(tester, file) + " --time-limit=3";
        assertThat(start(run).exitCode()).isZero();

        assertRefused(start(run + " --dry-run"), "an earlier run has written data");
        assertRefused(
                start(run), "an earlier run has written data", "delete configmap faultline-tested-statefulset-etcd");
        Files.writeString(file, CLIENT + "reset: exit 3");
        assertRefused(start(run), "reset: the command must succeed");
        assertThat(attach(tester, "--time-limit=3").exitCode()).isZero();
    }

    @Test
    void a_manifest_that_the_cluster_rejects_is_bad_input() throws Exception {
        Path file = Files.writeString(
                directory.resolve("etcd.yaml"), RunningEtcd.manifests().replace("port: 2380}]", "port: 238000}]"));

        assertRefused(
                start("run --system=" + file + " --settings=" + ETCD.resolve("faultline.yaml")),
                "the cluster refuses Service etcd");
    }

    @Test
    void a_restart_waits_for_a_slow_graceful_shutdown() throws Exception {
        etcd.start(
                RunningEtcd.OPT_IN,
                RunningEtcd.manifests()
                        .replace("terminationGracePeriodSeconds: 5", "terminationGracePeriodSeconds: 40")
                        .replace(
                                "volumeMounts:",
                                "lifecycle: {preStop: {sleep: {seconds: 20}}}\n          volumeMounts:"));

        Harness run = start("faults " + etcd.options(admin) + " --faults=restart:term");

        assertValid(run, "restart");
        FaultsRecord.Window restart = run.faults().faults().get(0);
        assertThat(Duration.ofNanos(restart.inEffectAt() - restart.injectStart()))
                .isGreaterThan(Duration.ofSeconds(20));
    }

    @Test
    void under_restricted_the_api_faults_run_and_the_others_are_refused_by_name() throws Exception {
        Kubectl tester = startEtcd(RunningEtcd.OPT_IN + " pod-security.kubernetes.io/enforce=restricted");
        assertThat(doctor(tester).out())
                .anyMatch(line -> line.contains("no partition, slow") && line.contains("level restricted"));
        assertRefused(
                attach(tester, "--faults=pod-delete,partition"), "partition is not available", "level restricted");
        assertThat(objectsOfFaultline()).isEmpty();

        Harness each = start("faults " + etcd.options(tester));
        assertValid(each, "pod-delete", "pod-evict", "rollout-restart");
        assertThat(each.verdict().verdict()).isEqualTo("valid");
        assertThat(each.output().lines())
                .anyMatch(line -> line.startsWith("without clock, connection") && line.contains("level restricted"));
        assertThat(etcd.ofPods("spec.ephemeralContainers")).isEmpty();
        awaitNothingLeft();
    }

    /** Returns when one pod is cut off, one is paused and one is held down. */
    private Harness injectThreeFaults(Kubectl user) throws IOException {
        Path schedule = schedule("""
                {"atMillis": 1000, "holdMillis": 500000, "kind": "partition", "shape": "one", "targets": ["n1"],
                 "sides": [["n1"], ["n2", "n3"]]},
                {"atMillis": 2000, "holdMillis": 500000, "kind": "pause", "targets": ["n2"]},
                {"atMillis": 3000, "holdMillis": 500000, "kind": "kill", "targets": ["n3"]}""");
        Harness run = attach(user, "--time-limit=600 --schedule=" + schedule);
        await().atMost(PATIENCE)
                .pollInterval(PACE)
                .failFast(() -> !run.isAlive())
                .until(() -> etcd.ofPods("spec.containers[0].image").contains("HELD-DOWN"));
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> etcd.ofPods(READINESS), "false false false"::equals);
        return run;
    }

    @Test
    @Tag("release")
    void sigterm_heals_the_faults_and_leaves_nothing() throws Exception {
        Harness run = injectThreeFaults(startEtcd(RunningEtcd.OPT_IN));

        run.signal("TERM");

        assertThat(run.exitCode()).as(run.output()).isIn(0, 2);
        assertThat(run.faults().faults()).hasSize(3).allMatch(fault -> fault.healEnd() != null);
        assertThat(run.output()).contains("faults and tools removed");
        assertThat(etcd.ofPods("status.ephemeralContainerStatuses[*].state.running"))
                .isEmpty();
        await().atMost(GUARANTEE).pollInterval(PACE).until(() -> etcd.ofPods(READINESS), "true true true"::equals);
        assertThat(etcd.kubectl("exec etcd-0 -c etcd -- ps -e -o comm=").lines())
                .as("the system has inherited no process of the tools, dead or alive")
                .containsExactly("etcd", "ps");
        awaitNothingLeft();
    }

    @Test
    @Tag("release")
    void a_partition_a_pause_and_a_held_down_pod_end_within_a_minute_of_kill_9() throws Exception {
        Kubectl tester = startEtcd(RunningEtcd.OPT_IN);
        Harness run = injectThreeFaults(tester);
        Harness second = attach(tester, "--faults=pod-delete");
        assertThat(second.exitCode()).as(second.output()).isEqualTo(255);
        assertThat(second.output()).contains("is in use by the run");

        run.kill();
        long killed = System.nanoTime();

        // A member of etcd is ready only while it is connected to a leader.
        await().atMost(GUARANTEE).pollInterval(PACE).until(() -> etcd.ofPods(READINESS), "true true true"::equals);
        System.out.println("all pods were ready "
                + Duration.ofNanos(System.nanoTime() - killed).toSeconds() + " s after the kill");
        assertThat(etcd.ofPods("status.containerStatuses[0].restartCount")).isEqualTo("0 0 1");
        assertThat(objectsOfFaultline()).contains("configmap/faultline-watchdog");
        Path schedule = schedule("""
                {"atMillis": 2000, "holdMillis": 3000, "kind": "pause", "targets": ["n1"]}""");
        assertValid(attach(tester, "--time-limit=20 --schedule=" + schedule), "pause");
        awaitNothingLeft();
    }

    @Test
    void a_replica_count_is_restored_after_kill_9_and_the_next_start_deletes_the_namespace() throws Exception {
        Path schedule = schedule("""
                {"atMillis": 1000, "holdMillis": 500000, "kind": "pod-scale", "shape": "down", "targets": ["n3"]}""");
        Harness run = start("run --system=" + ETCD + " --time-limit=600 --schedule=" + schedule);
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> run.hasRecorded("scale the workload"));
        String own = run.output().replaceFirst("(?s).*in the namespace (faultline-\\w+).*", "$1");
        String ready = "-n " + own + " get statefulset etcd -o jsonpath={.spec.replicas}/{.status.readyReplicas}";
        await().atMost(PATIENCE).pollInterval(PACE).until(() -> admin.run(ready), "2/2"::equals);

        run.kill();

        await().atMost(GUARANTEE).pollInterval(PACE).until(() -> admin.run(ready), "3/3"::equals);
        Harness next = start("run --system=" + ETCD + " --time-limit=3");
        assertThat(next.exitCode()).as(next.output()).isZero();
        await().atMost(PATIENCE)
                .pollInterval(PACE)
                .until(() -> admin.run("get namespace --ignore-not-found " + own), String::isEmpty);
    }

    private Path schedule(String faults) throws IOException {
        return Files.writeString(directory.resolve("schedule.json"), "{\"version\": 2, \"faults\": [" + faults + "]}");
    }
}
