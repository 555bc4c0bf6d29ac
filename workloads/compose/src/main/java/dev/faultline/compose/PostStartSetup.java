package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.image.Once;
import dev.faultline.harness.option.Options;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a cluster's setup after its containers have started. A node may become ready only after a setup step, so each
 * readiness check also starts the steps and services that are due. This avoids a background thread, which could outlive
 * a failed start. After the setup, a check only tests {@link ReadinessCheck}.
 */
final class PostStartSetup implements Once {
    private final FaultlineSection settings;
    private final ServicePlacement places;
    private final ReadinessCheck readiness;
    private final OrderedServiceStarter order;
    private final Map<Cluster, Progress> progress = Collections.synchronizedMap(new WeakHashMap<>());

    private record Progress(SetupStepRunner steps, AtomicBoolean advancing, AtomicBoolean finished) {}

    PostStartSetup(
            ComposeFile file,
            FaultlineSection settings,
            ServicePlacement places,
            Optional<CertificateInstaller> certificates) {
        this.settings = settings;
        this.places = places;
        this.readiness = new ReadinessCheck(places);
        this.order = new OrderedServiceStarter(
                file,
                settings,
                places,
                certificates,
                readiness,
                new DependencyWaits(settings.limits().start(), this::poll));
    }

    OrderedServiceStarter order() {
        return order;
    }

    ReadinessCheck readiness() {
        return readiness;
    }

    /** Checks the node's readiness, and starts what is due. */
    Optional<String> poll(Node node) throws Exception {
        Cluster cluster = readiness.cluster(node);
        Optional<String> failure = readiness.failure(node);
        Progress setup = progress(cluster);
        if (!setup.finished().get() && setup.advancing().compareAndSet(false, true)) {
            try {
                order.startDue(cluster);
                setup.steps().tryEarly(cluster);
            } finally {
                setup.advancing().set(false);
            }
        }
        return failure.map(
                why -> why + setup.steps().failure().map(step -> "; " + step).orElse(""));
    }

    private Progress progress(Cluster cluster) {
        return progress.computeIfAbsent(
                cluster,
                any -> new Progress(new SetupStepRunner(settings, places), new AtomicBoolean(), new AtomicBoolean()));
    }

    @Override
    public void prepare(Cluster cluster, Options options) {
        order.startRest(cluster);
        Progress setup = progress(cluster);
        setup.steps().runRest(cluster, service -> order.awaitEnd(service, cluster));
        setup.finished().set(true);
    }

    @Override
    public void reset(Cluster cluster) {
        order.reset(cluster);
        progress.remove(cluster);
    }
}
