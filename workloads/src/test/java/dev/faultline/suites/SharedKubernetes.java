package dev.faultline.suites;

import dev.faultline.nodeimage.provision.LocalKubernetes;
import dev.faultline.nodeimage.provision.Progress;
import java.util.OptionalInt;

/** The lifetime of the cluster that all suites share. JUnit closes it after the last test, and a shutdown hook after a signal. */
final class SharedKubernetes implements AutoCloseable {
    private final LocalKubernetes cluster;

    /** The size of the running cluster, or 0 if the next test needs a new one. */
    private int nodes;

    private boolean closed;

    SharedKubernetes(LocalKubernetes cluster) {
        this.cluster = cluster;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Replaces the cluster unless it runs with this many nodes. That also removes one that a killed build has left. */
    synchronized void require(int wanted, Progress progress) {
        if (closed) {
            throw new IllegalStateException("the tests are shutting down");
        }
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
        if (!closed) {
            closed = true;
            discard();
        }
    }
}
