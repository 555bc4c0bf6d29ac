package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.faultline.cli.Terminal;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.nodeimage.provision.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Charts, operators and starts that fail, on a real cluster. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesChartsIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    private static final String OPERATED = " --allow=cluster-wide --system="
            + Path.of("src/test/resources/kubernetes/operated").toAbsolutePath();

    @RegisterExtension
    final RunningEtcd etcd = new RunningEtcd(KUBERNETES);

    @TempDir
    Path directory;

    private String changedEtcd(String from, String to) throws IOException {
        assertThat(RunningEtcd.manifests()).contains(from);
        Files.writeString(
                directory.resolve("faultline.yaml"),
                Files.readString(RunningEtcd.EXAMPLE.resolve("faultline.yaml")) + "starts-within: 40s\n");
        return " --system="
                + Files.writeString(
                        directory.resolve("etcd.yaml"), RunningEtcd.manifests().replace(from, to));
    }

    private String stored(String name) throws IOException {
        return Files.readString(directory.resolve("current/kubernetes").resolve(name));
    }

    @Test
    void an_operators_pods_are_tested_with_the_password_that_this_installation_has_generated() throws Exception {
        Harness run = KUBERNETES.start(
                directory,
                "run --seed=1 --rate=30 --time-limit=60 --fault-interval=6s --targets=leader --faults=pod-delete,partition,compact"
                        + OPERATED);

        assertFenceComesFirstAndLimitsTheChartsPolicy(run);
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output()).contains("the stack was not fenced: the cluster does not enforce the NetworkPolicy");
        assertThat(run.output()).contains("db-1 is the pod a");
        assertThat(run.faults().faults())
                .extracting(FaultsRecord.Window::kind)
                .contains("pod-delete", "partition", "compact");
        assertThat(run.faults().faults())
                .filteredOn(fault -> fault.kind().equals("pod-delete"))
                .allSatisfy(fault -> assertThat(fault.targets()).isEqualTo(fault.leaders()))
                .allSatisfy(fault -> assertThat(fault.inEffectAt())
                        .as("the start of failover and rto")
                        .isLessThan(fault.proof().from() + 100_000_000));
        assertThat(stored("manifests.yaml")).contains("Store");
        assertThat(run.storedText()).contains("setting ***").doesNotContain("made-up-");
        try (Stream<Path> pods = Files.list(directory.resolve("current/kubernetes"))) {
            assertThat(pods.map(pod -> pod.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("after-"))
                    .noneMatch(name -> name.startsWith("before-"));
        }
    }

    private static void assertFenceComesFirstAndLimitsTheChartsPolicy(Harness run) throws Exception {
        await().atMost(Duration.ofMinutes(3))
                .failFast(() -> !run.isAlive())
                .until(() -> run.output().contains("ready in the namespace"));
        Kubectl admin = Kubectl.of(KUBERNETES.cluster());
        String in = "-n " + run.output().replaceFirst("(?s).*ready in the namespace ([\\w-]+).*", "$1");

        assertThat(admin.run(in + " get networkpolicies,secrets --sort-by=.metadata.creationTimestamp -o name"))
                .as("the Secret is the chart's first object")
                .containsSubsequence("faultline-fence-", "secret/login");
        assertThat(admin.run(in + " get networkpolicy store -o jsonpath={.spec.egress}"))
                .isEqualTo("[{\"to\":[{\"podSelector\":{}}]}]");
        assertThat(admin.run(in + " describe networkpolicies -l faultline.dev/role=fence")
                        .replaceAll("\\s+", " "))
                .contains("To Port: 53/UDP", "To Port: 6443/TCP To: IPBlock:", "store notin (main)");
    }

    @Test
    void a_hook_that_fails_stops_the_start_and_shows_its_log() throws Exception {
        Path values = Files.writeString(directory.resolve("values.yaml"), "before: echo no licence; exit 3");

        assertThat(KUBERNETES
                        .run(directory, 255, "run --values=" + values + OPERATED)
                        .output())
                .contains("the pre-install hook Job before has failed", "check: no licence");
    }

    @Test
    void a_pod_that_keeps_crashing_is_explained_before_the_time_is_up() throws Exception {
        Harness run = KUBERNETES.start(
                directory, "run" + changedEtcd("- --data-dir=/data/etcd", "- --data-dir=/proc/nowhere"));

        await().atMost(Duration.ofMinutes(2)).until(() -> run.output().contains("/proc/nowhere"));
        assertThat(run.output()).contains("event: Pod etcd-").doesNotContain("starts-within");
        assertThat(run.exitCode()).isEqualTo(255);
        assertThat(run.output()).contains("starts-within", "has the logs, events and manifests");
        assertThat(stored("etcd-2/etcd.log")).contains("/proc/nowhere");
        assertThat(stored("events.txt")).contains("BackOff");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        policy/v1       | policy/v1beta1    | the cluster does not know the kind of PodDisruptionBudget etcd
        serviceName     | serviceNam        | unknown field "spec.serviceNam"
        'port: 2380}]'  | 'port: 238000}]'  | the cluster refuses Service etcd
        """)
    void the_dry_run_rejects_what_the_api_server_would(String from, String to, String complaint) throws Exception {
        assertThat(KUBERNETES
                        .run(directory, 254, "run --dry-run" + changedEtcd(from, to))
                        .output())
                .contains(complaint);
    }

    @Test
    void the_dry_run_lists_hooks_and_creates_nothing() throws Exception {
        assertThat(KUBERNETES.run(directory, 0, "run --dry-run" + OPERATED).output())
                .contains(
                        "create Job before, a pre-install hook", "accepts the objects, but could not check Store main");
        assertThat(Kubectl.of(KUBERNETES.cluster()).run("get -n default jobs,secrets,pods -o name"))
                .isEmpty();
    }

    @Test
    void a_run_fits_into_a_namespace_with_a_quota_a_pull_secret_and_a_network_policy() throws Exception {
        etcd.start(
                RunningEtcd.OPT_IN,
                RunningEtcd.manifests()
                                .replace(
                                        "      containers:",
                                        "      imagePullSecrets: [{name: registry}]\n      containers:")
                        + """
                ---
                {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}
                """);
        etcd.kubectl("create quota all --hard=requests.cpu=2,limits.cpu=4,requests.memory=2Gi,limits.memory=2Gi");
        Harness run = KUBERNETES.start(
                directory,
                "run --seed=1 --rate=30 --time-limit=15 --faults=partition " + etcd.options(etcd.tester(directory)));

        await().atMost(Duration.ofMinutes(2))
                .failFast(() -> !run.isAlive())
                .until(() -> run.output().contains("ready in the namespace"));
        assertThat(etcd.kubectl("get pods -l faultline.dev/role -o jsonpath={..imagePullSecrets[*].name}"))
                .isEqualTo("registry registry");
        assertThat(etcd.kubectl("describe networkpolicies -l faultline.dev/role")
                        .replaceAll("\\s+", " "))
                .contains(
                        "PodSelector: app in (etcd) Allowing ingress traffic: To Port: <any> (traffic allowed to all ports) From: PodSelector: faultline.dev/role=relay")
                .contains(
                        "To Port: 7470/UDP To Port: 7471/TCP From: PodSelector: app=etcd Not affecting egress traffic");
        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output()).contains("the stack was not fenced: the namespace " + etcd.namespace() + " existed");
        await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> etcd.kubectl("get networkpolicies -o name"),
                        "networkpolicy.networking.k8s.io/closed"::equals);
    }

    @ParameterizedTest(name = "{0}")
    @ValueSource(strings = {"ed25519", "ec -pkeyopt ec_paramgen_curve:P-256", "rsa:2048"})
    void each_usual_kind_of_client_key_logs_in(String kind) throws Exception {
        String issue =
                "openssl req -x509 -nodes -subj /O=system:masters/CN=other -CA /shared/keys/ca.crt -CAkey /shared/keys/ca.key -keyout - -newkey "
                        + kind + " 2>/dev/null";
        Path pem = Files.write(
                directory.resolve("user.pem"),
                Harness.lines("docker", "exec", KUBERNETES.cluster().controlPlane(), "sh", "-c", issue));
        Path kubeconfig = Files.writeString(
                directory.resolve("kubeconfig"),
                Files.readString(KUBERNETES.cluster().kubeconfig()).replaceAll("(client-\\w+)-data: .*", "$1: " + pem));

        assertThat(KUBERNETES
                        .run(
                                directory,
                                0,
                                "run --dry-run --system=" + RunningEtcd.EXAMPLE + " --kubeconfig=" + kubeconfig)
                        .output())
                .contains("The API server accepts the objects.");
    }

    @Test
    void init_observes_the_deployed_manifests() throws Exception {
        Path manifest = Files.copy(RunningEtcd.EXAMPLE.resolve("etcd.yaml"), directory.resolve("etcd.yaml"));
        Files.writeString(directory.resolve("faultline.yaml"), "outside:\n  - 192.0.2.7:25\n");
        List<String> cluster = Kubectl.of(KUBERNETES.cluster()).options();

        Terminal.Ended init = Terminal.run("init", "--observe", manifest.toString(), cluster.get(0), cluster.get(1));

        assertThat(init.code()).as("%s", init).isZero();
        assertThat(Files.readString(directory.resolve("faultline.yaml")))
                .containsPattern("peer-ports: \\[2380].*Observed")
                .contains("data: /data", "\noutside:\n  - 192.0.2.7:25\n")
                .doesNotContain("1742");
        KUBERNETES.run(directory, 0, "run --dry-run --system=" + manifest);
    }

    @Test
    void a_stopped_cluster_comes_back_with_its_pods_and_their_data() throws Exception {
        etcd.start(RunningEtcd.OPT_IN, RunningEtcd.manifests());
        etcd.kubectl("exec etcd-0 -- etcdctl put kept yes");

        assertThat(KUBERNETES.cluster().stop()).isTrue();
        assertThat(Harness.lines(
                        "docker",
                        "ps",
                        "--quiet",
                        "--filter=name=" + KUBERNETES.cluster().controlPlane()))
                .isEmpty();
        KUBERNETES.cluster().start(OptionalInt.empty(), Progress.silent());

        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> assertThat(etcd.kubectl("exec etcd-1 -- etcdctl get kept --print-value-only"))
                        .isEqualTo("yes"));
    }
}
