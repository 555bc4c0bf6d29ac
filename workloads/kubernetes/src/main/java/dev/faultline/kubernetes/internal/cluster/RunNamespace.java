package dev.faultline.kubernetes.internal.cluster;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import dev.faultline.kubernetes.internal.pods.ClusterChoice;
import dev.faultline.kubernetes.internal.safety.Leftovers;
import dev.faultline.kubernetes.internal.safety.ManifestGuard;
import dev.faultline.kubernetes.internal.safety.Watchdog;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.stream.Collectors;

/** The namespace of one run, with all that the run has opened or created. Closing it takes those back, the latest first. */
final class RunNamespace implements AutoCloseable {
    private static final Duration TO_END = Duration.ofSeconds(30);
    private static final Duration PACE = Duration.ofMillis(100);

    private final KubernetesClient anywhere;
    private final ClusterChoice choice;
    private final String run;
    private final String name;
    private final Clock clock;
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();

    RunNamespace(KubernetesClient anywhere, ClusterChoice choice, String run, Clock clock) {
        this.anywhere = anywhere;
        this.choice = choice;
        this.run = run;
        this.name = choice.namespace()
                .orElseGet(() ->
                        Leftovers.PREFIX + Long.toUnsignedString(Seed.fresh().value(), 36));
        this.clock = clock;
    }

    String name() {
        return name;
    }

    ClusterChoice choice() {
        return choice;
    }

    Clock clock() {
        return clock;
    }

    KubernetesClient client() {
        return anywhere.adapt(NamespacedKubernetesClient.class).inNamespace(name);
    }

    /** Whether the namespace existed before the run and stays after it. */
    boolean attached() {
        return choice.namespace().isPresent();
    }

    /** Closes this together with the namespace. */
    <T extends AutoCloseable> T keep(T resource) {
        opened.push(resource);
        return resource;
    }

    /** Creates the namespace, unless the run attaches to one, and starts the watchdog in it. */
    Watchdog open() {
        if (!attached()) {
            anywhere.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .addToLabels(Leftovers.LABEL, "true")
                            .endMetadata()
                            .build())
                    .create();
            keep(this::remove);
        }
        return keep(Watchdog.start(anywhere, name, run, choice.toolsImage(), clock));
    }

    /** Creates the objects, in their order. */
    void deploy(List<HasMetadata> objects, ManifestGuard guard) {
        guard.check(objects, name);
        for (HasMetadata object : objects) {
            try {
                if (guard.isBeyond(object, name)) {
                    createOutside(object);
                } else {
                    client().resource(object).create();
                }
            } catch (KubernetesClientException e) {
                String message = "--system: the cluster refuses " + object.getKind() + " "
                        + object.getMetadata().getName() + ": " + reason(e);
                throw e.getCode() / 100 == 4 ? new RejectedInputException(message) : new ProviderException(message, e);
            }
        }
    }

    /** The run's namespace owns the object, so Kubernetes removes it with that namespace even if this process is killed. */
    private void createOutside(HasMetadata object) {
        Leftovers.awaitRemoval(anywhere, object, clock);
        object.addOwnerReference(anywhere.namespaces().withName(name).require());
        HasMetadata created = anywhere.resource(object).create();
        keep(() -> anywhere.resource(created).delete());
    }

    /** What the API server said, in one line. */
    static String reason(KubernetesClientException failure) {
        return Excerpts.line(String.valueOf(
                failure.getStatus() == null
                        ? failure.getMessage()
                        : failure.getStatus().getMessage()));
    }

    /** Returns when the pods are gone. Kubernetes removes the rest some seconds later. */
    private void remove() {
        anywhere.namespaces().withName(name).delete();
        client().pods().withGracePeriod(1).delete();
        if (!Await.until(
                clock, TO_END, PACE, () -> client().pods().list().getItems().isEmpty())) {
            throw new IllegalStateException(
                    "the namespace was deleted, but still has pods after " + Excerpts.seconds(TO_END));
        }
    }

    @Override
    public synchronized void close() {
        List<Exception> failures = new ArrayList<>();
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw new ProviderException(
                    "could not clean up the namespace " + name + ": "
                            + failures.stream()
                                    .map(failure -> Excerpts.line(String.valueOf(failure.getMessage())))
                                    .collect(Collectors.joining("; ")),
                    failures.get(0));
        }
    }
}
