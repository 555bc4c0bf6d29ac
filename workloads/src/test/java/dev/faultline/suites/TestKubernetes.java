package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.docker.internal.StepsProgress;
import dev.faultline.harness.run.Console;
import dev.faultline.nodeimage.provision.LocalKubernetes;
import dev.faultline.nodeimage.provision.Progress;
import dev.faultline.nodeimage.provision.Provisioner;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A local Kubernetes cluster for one suite, which must be isolated. With {@code -Dfaultline.cluster=faultline-local}, the suite
 * uses that cluster instead and leaves it running.
 */
final class TestKubernetes implements BeforeAllCallback, AfterAllCallback {
    static final Path EXAMPLES = Path.of("src/it/kubernetes").toAbsolutePath();

    private static final String OWN = "faultline-suite";

    private final LocalKubernetes cluster =
            Provisioner.ofThisMachine().kubernetes(System.getProperty("faultline.cluster", OWN));
    private final Progress progress = new StepsProgress(new Console(System.out, false));
    private final int nodes;
    private boolean toRemove;

    TestKubernetes(int nodes) {
        this.nodes = nodes;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        if (Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .noneMatch(folder -> Files.isExecutable(Path.of(folder, "micromamba")))) {
            String message = "KUBERNETES SUITES DID NOT RUN: the local cluster needs micromamba on the PATH";
            System.err.println("!!! " + message + " !!!");
            Assumptions.abort(message);
        }
        if (cluster.context().equals(OWN)) {
            toRemove = true;
            cluster.remove(); // A killed build may have left it.
            cluster.start(OptionalInt.of(nodes), progress);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (toRemove) {
            cluster.remove();
        }
    }

    LocalKubernetes cluster() {
        return cluster;
    }

    void load(String... images) {
        cluster.load(List.of(images), progress);
    }

    /** Starts a command of Faultline's on this cluster, as its administrator unless the command names a kubeconfig. */
    Harness start(Path results, String command) throws IOException {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.add("--context=" + cluster.context());
        if (!command.contains("--kubeconfig")) {
            words.add("--kubeconfig=" + cluster.kubeconfig());
        }
        Map<String, String> path = Map.of("PATH", cluster.programs() + File.pathSeparator + System.getenv("PATH"));
        return Harness.start(results, path, words.toArray(String[]::new));
    }

    /** Runs a command of Faultline's, which must exit with this code. */
    Harness run(Path results, int exitCode, String command) throws IOException, InterruptedException {
        Harness run = start(results, command);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run;
    }
}
