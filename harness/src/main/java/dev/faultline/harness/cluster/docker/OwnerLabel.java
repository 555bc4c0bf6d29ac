package dev.faultline.harness.cluster.docker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The process that created a container or network, as recorded in its label. Process IDs are reused, but an ID together
 * with the start time is unique until the next boot.
 *
 * @param pid the process ID in its own PID namespace
 * @param start the start time in clock ticks since boot; without /proc, in milliseconds since the epoch
 * @param boot the kernel's boot ID; empty without /proc, because the start time is then absolute
 * @param namespace the PID namespace, for a harness that runs in a container; without /proc, the machine's name
 */
record OwnerLabel(long pid, long start, String boot, String namespace) {
    /** On every container and network; the value is {@link #label()}. */
    static final String LABEL = "dev.faultline.owner";
    /** On every container and network: the run's name. */
    static final String RUN_LABEL = "dev.faultline.run";

    /** On a container, the anonymous volumes of its cluster that containers mount by name, separated by commas. They have no labels. */
    static final String VOLUMES_LABEL = "dev.faultline.volumes";

    private static final Path PROC = Path.of("/proc");

    /** The state of an owner, as far as this process can determine it. */
    enum State {
        ALIVE,
        DEAD,
        /** The state is unknown, because the owner belongs to another boot or PID namespace. */
        ELSEWHERE
    }

    /** This JVM. */
    static OwnerLabel current() {
        return of(ProcessHandle.current().pid());
    }

    /** A process that runs now. */
    static OwnerLabel of(long pid) {
        return of(pid, PROC);
    }

    /**
     * @param proc the mount point of procfs, which does not exist on systems such as macOS
     */
    static OwnerLabel of(long pid, Path proc) {
        long start = startOf(pid, proc).orElseThrow(() -> new IllegalStateException("no process " + pid));
        if (!Files.exists(proc.resolve("self/ns/pid"))) {
            return new OwnerLabel(pid, start, "", machine());
        }
        try {
            return new OwnerLabel(
                    pid,
                    start,
                    Files.readString(proc.resolve("sys/kernel/random/boot_id")).strip(),
                    Files.readSymbolicLink(proc.resolve("self/ns/pid"))
                            .toString()
                            .replaceAll("\\D", ""));
        } catch (IOException e) {
            throw new IllegalStateException("/proc has no entry for this process: " + e.getMessage(), e);
        }
    }

    private static String machine() {
        try {
            return InetAddress.getLocalHost().getHostName().replace(':', '-');
        } catch (UnknownHostException e) {
            return System.getProperty("user.name", "somebody");
        }
    }

    String label() {
        return pid + ":" + start + ":" + boot + ":" + namespace;
    }

    Map<String, String> labels(String run) {
        return Map.of(LABEL, label(), RUN_LABEL, run);
    }

    /** The owner that a label names; empty if Faultline did not write the label. */
    static Optional<OwnerLabel> parse(String label) {
        String[] parts = label.split(":", -1);
        if (parts.length != 4) {
            return Optional.empty();
        }
        try {
            return Optional.of(new OwnerLabel(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2], parts[3]));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Whether this owner still runs, as {@code observer} sees it. */
    State stateSeenBy(OwnerLabel observer) {
        if (!boot.equals(observer.boot) || !namespace.equals(observer.namespace)) {
            return State.ELSEWHERE;
        }
        return startOf(pid, PROC).filter(found -> found == start).isPresent() ? State.ALIVE : State.DEAD;
    }

    private static Optional<Long> startOf(long pid, Path proc) {
        if (!Files.exists(proc.resolve("self/stat"))) {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().startInstant())
                    .map(Instant::toEpochMilli);
        }
        try {
            return Optional.of(startIn(Files.readString(proc.resolve(pid + "/stat"))));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }

    /** Field 22 of {@code /proc/PID/stat}, counted from the last parenthesis: a process may have any name. */
    static long startIn(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.parseLong(fields[22 - 3]);
    }
}
