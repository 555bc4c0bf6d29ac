package dev.faultline.harness.image;

import dev.faultline.harness.cluster.Node;
import java.util.Optional;

/** A readiness check of the system on a node. It is called repeatedly, from any thread, and must return quickly. */
@FunctionalInterface
public interface Check {

    /** Whether the system is ready on the node. An exception counts as false, and its message is reported. */
    boolean passes(Node node) throws Exception;

    /** Runs the check, and returns which probe failed and how; empty if the node serves. */
    default Optional<String> failure(Node node) throws Exception {
        return passes(node) ? Optional.empty() : Optional.of("its check does not pass");
    }

    /** Passes when a process listens on this TCP port of the node, at another address than loopback. */
    static Check listensOn(int port) {
        return explaining(node -> {
            String listeners =
                    node.shell().exec("ss", "-Hltn", "sport = :" + port).orThrow();
            if (listeners.isBlank()) {
                return Optional.of("nothing listens on port " + port);
            }
            // Some images, such as MongoDB's, initialize their data with a temporary server on loopback.
            return listeners.strip().lines().allMatch(line -> line.matches(".*\\s(127\\.|\\[::1]|\\[::ffff:127\\.).*"))
                    ? Optional.of("port " + port + " is open only on loopback, which clients cannot reach")
                    : Optional.empty();
        });
    }

    /** A check that says why it fails. */
    static Check explaining(Probe probe) {
        return new Check() {
            @Override
            public boolean passes(Node node) throws Exception {
                return failure(node).isEmpty();
            }

            @Override
            public Optional<String> failure(Node node) throws Exception {
                return probe.failure(node);
            }
        };
    }

    /** Finds out why a node does not serve. */
    @FunctionalInterface
    interface Probe {

        /** What failed, for error messages; empty if the node serves. */
        Optional<String> failure(Node node) throws Exception;
    }
}
