package dev.faultline.kubernetes.internal.cluster;

import dev.faultline.harness.time.Clock;
import dev.faultline.kubernetes.internal.safety.WatchdogClient;
import io.fabric8.kubernetes.client.KubernetesClient;

/** What all nodes of a run have in common. */
record SharedNodeContext(
        RunNamespace namespace,
        PodWatch pods,
        RelayPod relay,
        WatchdogClient watchdog,
        PodDiagnostics diagnostics,
        NamespaceFence fence) {

    KubernetesClient client() {
        return namespace.client();
    }

    Clock clock() {
        return namespace.clock();
    }
}
