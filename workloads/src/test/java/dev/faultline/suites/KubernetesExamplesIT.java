package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.nodeimage.provision.Progress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The examples of autoscaling and task scheduling, with the commands of the manual. */
@ExtendWith(Containers.class)
@Tag("cgroups")
@Tag("slow")
@Isolated
@Order(TestKubernetes.LAST)
class KubernetesExamplesIT {
    @RegisterExtension
    static final TestKubernetes KUBERNETES = new TestKubernetes(1);

    @TempDir
    Path results;

    @BeforeAll
    static void buildImages() throws IOException, InterruptedException {
        Process build = new ProcessBuilder(
                        TestKubernetes.EXAMPLES.resolve("build-images").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    @AfterEach
    void removeMetricsServer() throws IOException, InterruptedException {
        Kubectl.of(KUBERNETES.cluster())
                .run("delete --ignore-not-found -n kube-system apiservice/v1beta1.metrics.k8s.io"
                        + " deployment/metrics-server service/metrics-server");
    }

    private Harness run(int exitCode, String example, String values, String options)
            throws IOException, InterruptedException {
        KUBERNETES.load("faultline/example-" + example + ":1");
        Path chart = TestKubernetes.EXAMPLES.resolve(example);
        return KUBERNETES.run(
                results,
                exitCode,
                "run --seed=1 --system=" + chart + " --values=" + chart.resolve(values) + " " + options);
    }

    @Test
    void an_autoscaler_meets_its_objectives_unless_its_target_cannot_be_reached() throws Exception {
        KUBERNETES.cluster().addMetricsServer(Progress.silent());
        String rise = "--open-loop --rate=2:10s,2..20:10s,20:80s";

        Harness sound = run(
                0,
                "autoscaling",
                "values.yaml",
                rise + ",2 --time-limit=190 --objective=scale-out<80s,scale-in<80s,success-rate>=99%");

        assertThat(Files.readString(sound.folder().report()))
                .contains("pods of web", "web went from 1 to 3 ready pods", "web went from 3 to 1 ready pod");
        assertThat(run(1, "autoscaling", "unreachable.yaml", rise + " --time-limit=100 --objective=scale-out<80s")
                        .output())
                .contains("web had not reached 2 ready pods");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"values.yaml, 0, took effect exactly once", "unfenced.yaml, 1, more than once"})
    void a_task_runs_twice_only_without_fencing(String values, int exitCode, String verdict) throws Exception {
        Harness run = run(
                exitCode,
                "scheduler",
                values,
                "--workload=tasks --rate=10 --time-limit=70 --faults=pod-delete@scheduler:leader,pause@scheduler:leader=2,partition@scheduler:leader");

        assertThat(run.verdict().sentence()).contains(verdict);
        assertThat(run.faults().faults())
                .extracting(FaultsRecord.Window::kind)
                .contains("pod-delete", "pause", "partition");
    }
}
