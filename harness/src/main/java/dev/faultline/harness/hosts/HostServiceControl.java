package dev.faultline.harness.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest.Process;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Controls a host's service through the commands of {@code faultline-host}. */
record HostServiceControl(String system) {
    private static final String SCRIPT = "faultline-host";

    void start(Node node) {
        node.shell().exec(SCRIPT, "start").orThrow();
    }

    void kill(Node node) {
        node.shell().exec(SCRIPT, "kill").orThrow();
    }

    private static List<Process> all(Node node) {
        return node.shell()
                .exec(SCRIPT, "processes")
                .orThrow()
                .lines()
                .map(Processes::stat)
                .flatMap(Optional::stream)
                .map(Processes.Stat::process)
                .toList();
    }

    /** The main process, or the oldest one that has outlived it; empty when none runs. */
    Optional<Process> first(Node node) {
        return all(node).stream().findFirst();
    }

    List<Process> others(Node node) {
        return all(node).stream().skip(1).toList();
    }

    boolean ended(Node node) {
        String state = node.shell().exec(SCRIPT, "state").out().strip();
        return state.equals("inactive") || state.equals("failed");
    }

    List<String> logs() {
        return List.of(system + ".log");
    }

    void copyLog(Node node, int lines, OutputStream to) throws IOException {
        to.write(node.shell()
                .exec(SCRIPT, "log", Integer.toString(lines))
                .orThrow()
                .getBytes(UTF_8));
    }

    Runnable followLog(Node node, Consumer<String> lines) {
        return node.shell().open(List.of(SCRIPT, "follow"), lines)::close;
    }
}
