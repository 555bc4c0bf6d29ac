package dev.faultline.systems.spark;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest.Process;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One process that represents all programs of a node, because faults target one process. Like a service manager, it
 * restarts a program that exits. Killing it kills its process group: the programs and their descendants.
 */
final class ProcessSupervisor {
    private static final String SCRIPT = "/etc/faultline/supervisor";

    private ProcessSupervisor() {}

    /**
     * @param programs shell commands, keyed by their names in the log
     */
    static void start(Node node, String log, Map<String, String> programs) {
        node.shell().upload(script(programs).getBytes(UTF_8), SCRIPT, 0644);
        node.shell().daemon(log, List.of("bash", SCRIPT));
    }

    /**
     * Only the supervisor holds a pipe open, so the pipe's reader detects its death. The supervisor must lead a process
     * group, as a daemon does.
     */
    static String script(Map<String, String> programs) {
        StringBuilder script = new StringBuilder("exec 3> >(read; kill -KILL -- -$$)\n");
        new TreeMap<>(programs).forEach((name, line) -> script.append("""
                (exec 3>&-; while :; do echo "supervisor: %2$s starts at $(date +%%T)"; %1$s; echo "supervisor: %2$s has ended with $?"; sleep 1; done) &
                """.formatted(line, name)));
        return script.append("wait\n").toString();
    }

    /** The supervisor; or else what has outlived it, so that a kill is proved only when all are gone. */
    static Optional<Process> process(Node node) {
        return Processes.oldest(node, "bash " + SCRIPT)
                .or(() -> Processes.named(node, "java"))
                .or(() -> Processes.named(node, "redis-server"));
    }

    static List<Process> others(Node node, Process supervisor) {
        return node.shell()
                .script("cat /dev/null $(pgrep -g " + supervisor.pid() + " | sed 's,.*,/proc/&/stat,'); true")
                .orThrow()
                .lines()
                .flatMap(line -> Processes.stat(line).stream())
                .map(Processes.Stat::process)
                .filter(process -> !process.equals(supervisor))
                .toList();
    }
}
