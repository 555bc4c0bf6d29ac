package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.docker.Guests;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The steps of the setting {@code once} for one cluster. A failed step is tried again, but not the steps before it. */
final class SetupStepRunner {
    private static final Duration COMMAND = Duration.ofSeconds(60);

    private final FaultlineSection settings;
    private final ServicePlacement places;
    /** The positions of the steps that have succeeded. */
    private final Set<Integer> done = ConcurrentHashMap.newKeySet();

    private volatile Optional<String> failure = Optional.empty();

    SetupStepRunner(FaultlineSection settings, ServicePlacement places) {
        this.settings = settings;
        this.places = places;
    }

    /** Tries each early command whose node is running. */
    void tryEarly(Cluster cluster) {
        for (int step = 0; step < settings.once().size(); step++) {
            SetupStep once = settings.once().get(step);
            if (once.early()
                    && once.service().isEmpty()
                    && !done.contains(step)
                    && Guests.of(cluster).running(first(once, cluster, places)).isPresent()) {
                try {
                    runCommand(once, cluster, places, settings);
                    done.add(step);
                    failure = Optional.empty();
                } catch (IllegalStateException e) {
                    failure = Optional.ofNullable(e.getMessage());
                }
            }
        }
    }

    /** Why an early command failed on its last attempt. */
    Optional<String> failure() {
        return failure;
    }

    /** @param awaitEnd waits until a service that is a step has completed */
    void runRest(Cluster cluster, Consumer<Service> awaitEnd) {
        for (int step = 0; step < settings.once().size(); step++) {
            SetupStep once = settings.once().get(step);
            if (!done.contains(step)) {
                once.service().ifPresentOrElse(awaitEnd, () -> runCommand(once, cluster, places, settings));
                done.add(step);
            }
        }
        failure = Optional.empty();
    }

    /** Runs a step's command on the first of its nodes. */
    static void runCommand(SetupStep once, Cluster cluster, ServicePlacement places, FaultlineSection settings) {
        Node first = first(once, cluster, places);
        Duration limit = settings.limits().start().orElse(COMMAND);
        Shell.Result result = Guests.of(cluster).exec(first, limit, once.command());
        if (!result.ok()) {
            throw new IllegalStateException(ComposeFile.SECTION + ".once on " + first + " " + result.summary(limit));
        }
    }

    private static Node first(SetupStep once, Cluster cluster, ServicePlacement places) {
        return cluster.nodes().stream()
                .filter(node -> once.among().contains(places.on(node)))
                .findFirst()
                .orElseThrow();
    }
}
