package dev.faultline.suites;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.nodeimage.provision.LocalKubernetes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs kubectl as one user of the local cluster. Arguments are given as one string, and separated by spaces. */
record Kubectl(Path program, Path kubeconfig, String context) {

    /** The cluster's administrator. */
    static Kubectl of(LocalKubernetes cluster) {
        return new Kubectl(cluster.programs().resolve("kubectl"), cluster.kubeconfig(), cluster.context());
    }

    /** The options that point Faultline at the same cluster and user. */
    List<String> options() {
        return List.of("--kubeconfig=" + kubeconfig, "--context=" + context);
    }

    String run(String arguments) throws IOException, InterruptedException {
        return run(arguments, "");
    }

    /** Returns the standard output of a command that must succeed. */
    String run(String arguments, String input) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(options());
        command.addAll(List.of(arguments.split(" ", -1)));
        Process process = new ProcessBuilder(command).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(errors).isZero();
        return output.strip();
    }
}
