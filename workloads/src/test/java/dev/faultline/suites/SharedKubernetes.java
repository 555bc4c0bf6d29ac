package dev.faultline.suites;

import dev.faultline.nodeimage.provision.LocalKubernetes;
import dev.faultline.nodeimage.provision.Progress;
import java.io.IOException;
import java.util.OptionalInt;

/** The lifetime of the cluster that all suites share. JUnit closes it after the last test, and a shutdown hook after a signal. */
final class SharedKubernetes implements AutoCloseable {
    private final LocalKubernetes cluster;
    private final Thread hook = new Thread(this::removeAfterSignal);

    /** The size of the running cluster, or 0 if the next test needs a new one. */
    private int nodes;

    SharedKubernetes(LocalKubernetes cluster) {
        this.cluster = cluster;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Replaces the cluster unless it runs with this many nodes. That also removes one that a killed build has left. */
    synchronized void require(int wanted, Progress progress) {
        if (nodes != wanted) {
            discard();
            cluster.start(OptionalInt.of(wanted), progress);
            nodes = wanted;
        }
    }

    synchronized void discard() {
        nodes = 0;
        cluster.remove();
    }

    @Override
    public synchronized void close() {
        discard();
        Runtime.getRuntime().removeShutdownHook(hook);
    }

    /** {@link LocalKubernetes} runs no commands once the JVM is shutting down, so this calls Docker itself. */
    private synchronized void removeAfterSignal() {
        // These are the harnesses of the current test. Commands that other hooks have started must finish.
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().command().orElse("").endsWith("/java"))
                .forEach(ProcessHandle::destroyForcibly);
        String script = """
            docker rm --force --volumes $(docker ps --all --quiet --filter "label=$0=$1")
            docker network rm "$1"
            docker volume rm "$1"
            """;
        try {
            Harness.lines("sh", "-c", script, LocalKubernetes.LABEL, cluster.context());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot remove the cluster " + cluster.context(), e);
        }
    }
}
