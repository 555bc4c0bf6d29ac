package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The example StatefulSet in a namespace that one test owns, for runs that attach to it. */
final class RunningEtcd implements AfterEachCallback {
    static final Path EXAMPLE = TestKubernetes.EXAMPLES.resolve("etcd");
    static final String OPT_IN = "faultline.dev/allow-faults=true";

    private final Kubectl admin;
    private final String namespace = "suite-" + UUID.randomUUID().toString().substring(0, 8);

    RunningEtcd(TestKubernetes kubernetes) {
        this.admin = Kubectl.of(kubernetes.cluster());
    }

    static String manifests() throws IOException {
        return Files.readString(EXAMPLE.resolve("etcd.yaml"));
    }

    String namespace() {
        return namespace;
    }

    /** Runs kubectl in the namespace, as the administrator. */
    String kubectl(String arguments) throws IOException, InterruptedException {
        return admin.run("-n " + namespace + " " + arguments);
    }

    /** Creates the namespace with these labels, and waits until the pods are ready. */
    void start(String labels, String manifests) throws IOException, InterruptedException {
        admin.run("create namespace " + namespace);
        admin.run("label namespace " + namespace + " " + labels);
        admin.run("-n " + namespace + " apply -f -", manifests);
        kubectl("rollout status statefulset/etcd --timeout=2m");
    }

    /** A user who has nothing but the Role that doctor prints. */
    Kubectl tester(Path directory) throws IOException, InterruptedException {
        Terminal.Ended role = Terminal.run("doctor", "--role", "--namespace", namespace);
        admin.run("apply -f -", String.join("\n", role.out()));
        kubectl("create serviceaccount tester");
        kubectl("create rolebinding tester --role=faultline --serviceaccount=" + namespace + ":tester");
        Path file = Files.copy(admin.kubeconfig(), directory.resolve("kubeconfig"));
        Kubectl tester = new Kubectl(admin.program(), file, admin.context());
        tester.run("config set-credentials tester --token=" + kubectl("create token tester"));
        tester.run("config set-context " + admin.context() + " --user=tester");
        assertThat(tester.run("auth whoami")).contains(namespace + ":tester");
        return tester;
    }

    /** The options that make a command attach as this user. */
    String options(Kubectl user) {
        return options(user, EXAMPLE.resolve("faultline.yaml"));
    }

    String options(Kubectl user, Path settings) {
        return "--system=statefulset/etcd --namespace=" + namespace + " --settings=" + settings + " --kubeconfig="
                + user.kubeconfig();
    }

    /** A field of each etcd pod, separated by spaces. */
    String ofPods(String field) throws IOException, InterruptedException {
        return kubectl("get pods -l app=etcd -o jsonpath={.items[*]." + field + "}");
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
        admin.run("delete namespace --ignore-not-found --wait=false " + namespace);
    }
}
