package dev.faultline.harness.cluster.internal;

import dev.faultline.harness.cluster.Node;
import java.util.OptionalInt;

/** A cluster whose containers can declare a restart policy. The harness applies it, because Docker would undo every kill. */
public interface DeclaresRestartPolicies {
    /** Whether the node's container declares a policy other than {@code no}. */
    boolean hasRestartPolicy(Node node);

    /** Empty unless the node's container was started and has exited. */
    OptionalInt exitCode(Node node);

    /** Whether the policy restarts the container that has exited, if it has already done so this many times. */
    boolean allowsRestart(Node node, int restarts);
}
