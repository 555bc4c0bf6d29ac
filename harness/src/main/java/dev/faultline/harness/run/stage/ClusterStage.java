package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.capability.ExplainsFailedStart;
import dev.faultline.harness.cluster.capability.OutlivesRun;
import dev.faultline.harness.cluster.fence.FencesClusters;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.system.MountsFileSystems;
import dev.faultline.harness.system.capability.DeclaresOutside;
import dev.faultline.harness.system.capability.PullsImages;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the cluster of a run, and removes it at the end. */
public record ClusterStage(RunContext run) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStage.class);

    /** Checks that clients can reach the nodes, and pulls and builds the system's images. */
    public void prepare() {
        Test test = run.test;
        if (run.inherited().isPresent()) {
            return;
        }
        if (!test.system().dialsEndpoints()) {
            run.provider.requireAddresses(test.system().name());
        }
        long began = run.clock.nanos();
        Consumer<String> pulls = line -> run.progress.step("pull", line, run.millisSince(began));
        boolean upgrades = StackUpgrade.isIn(test);
        if (!upgrades
                && test.system() instanceof PullsImages system
                && run.provider.offers(Capability.LOCAL_CONTAINERS)) {
            system.pullImages(pulls);
        }
        List<String> images =
                upgrades ? StackUpgrade.makeImages(test, pulls) : test.system().makeImages();
        if (!images.isEmpty()) {
            run.progress.step("images", String.join(" ", images), run.millisSince(began));
        }
    }

    /** Creates nodes that have what the test and the participants need. */
    public Cluster create(List<RunParticipant> participants) {
        return run.inherited().orElseGet(() -> provide(participants));
    }

    private Cluster provide(List<RunParticipant> participants) {
        Test test = run.test;
        Provider provider = run.provider
                .seeded(test.seed().fork("world"))
                .withHosts(test.system()::hostSettings)
                .withMembers(node -> test.system().topology(List.of(node)).member(node));
        if (test.system() instanceof DeclaresOutside system && provider instanceof FencesClusters fencing) {
            provider = fencing.fenced(system.outside());
        }
        if (test.latency() != null) {
            provider = provider.withLatency(test.latency());
        }
        if (run.needsDisks() || test.system() instanceof MountsFileSystems) {
            provider = provider.withFailingDisks();
        }
        for (RunParticipant participant : participants) {
            provider = participant.equip(provider);
        }
        if (provider instanceof ExplainsFailedStart diagnosing) {
            provider = diagnosing.storingIn(run.folder.path(), run.progress::note);
        }
        return provider.provide(
                run.folder.path().getFileName().toString(),
                test.shape().nodes(),
                test.system().ports());
    }

    /** Prints the nodes of a cluster whose creation began at this reading of the clock. */
    public void announce(Cluster cluster, long began) {
        run.startProgress()
                .step(
                        "cluster",
                        run.names(cluster).of(cluster.names()) + " " + cluster.standing(),
                        run.millisSince(began));
    }

    public void collectLogs(Cluster cluster) {
        new FenceRecorder(run).store(cluster);
        LogCollection.collect(run.test.system(), cluster, run.logs);
    }

    /** Removes the cluster, unless it is kept. A failure is printed, and is an incident if the nodes outlive the run. */
    public void tearDown(Cluster cluster, boolean leaveRunning) {
        if (run.kept != null) {
            run.kept.keep(cluster, run.test);
            return;
        }
        long began = run.clock.nanos();
        if (leaveRunning) {
            cluster.nodes()
                    .forEach(node -> run.progress.step(
                            "left",
                            run.names(cluster).of(node.name()) + ": " + cluster.shellCommand(node),
                            run.millisSince(began)));
            run.progress.step(
                    "left", "the containers keep running until the next run on Docker", run.millisSince(began));
            return;
        }
        try {
            cluster.close();
            run.progress
                    .details()
                    .step("cleaned", (run.keepsLogs ? "logs kept, " : "") + cluster.closed(), run.millisSince(began));
        } catch (RuntimeException e) {
            LOG.error("the cluster could not be removed", e);
            if (cluster instanceof OutlivesRun nodes && nodes.attached()) {
                LateIncidents.add(run.folder, "the clean-up failed: " + e.getMessage());
            }
            run.progress.step(
                    "cleaned",
                    "FAILED: " + e.getMessage() + "; the next run removes what is left",
                    run.millisSince(began));
        }
    }
}
