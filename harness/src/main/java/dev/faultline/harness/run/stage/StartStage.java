package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.kind.disk.NodeDisk;
import dev.faultline.harness.fault.trap.DiskHelper;
import dev.faultline.harness.fault.trap.Trap;
import dev.faultline.harness.fault.trap.TrapEffect;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the system on the nodes, waits until it serves, and prepares the workload. */
public record StartStage(RunContext run, List<RunParticipant> participants) {
    private static final Logger LOG = LoggerFactory.getLogger(StartStage.class);

    /** @throws IllegalStateException if the system does not come up, unless the run was stopped */
    public void start(Field field) {
        participants.forEach(each -> each.beforeStart(field));
        startSystem(field);
        participants.forEach(each -> each.beforeLoad(field));
    }

    private void startSystem(Field field) {
        Test test = run.test;
        long began = run.clock.nanos();
        Cluster cluster = field.cluster();
        if (hitsOnlyProcessesRapidly() && cluster.network() instanceof ProxiedNetwork network) {
            network.bypassProxiesBetweenNodes();
            Optional.ofNullable(run.kept).ifPresent(KeptCluster::spend);
        }
        boolean disks = run.needsDisks();
        if (disks) {
            NodeDisk.mount(cluster, test.system());
            if (Trap.effectsIn(test.plan()).contains(TrapEffect.LOSE_STRICT)) {
                cluster.each(
                        cluster.nodes(),
                        node -> DiskHelper.of(cluster, node).ifPresent(disk -> disk.command("strict")));
            }
        }
        if (run.inherited().isEmpty() && !new FirstStart(run, field).comesUp()) {
            return;
        }
        participants.forEach(each -> each.afterStart(field));
        prepare(field);
        if (run.isStopped()) {
            return; // The system need not serve, because no client will call it.
        }
        if (disks) {
            NodeDisk.sync(cluster);
        }
        cluster.each(run.entry(cluster), this::warmUp);
        String version = test.system().version(cluster.nodes().get(0));
        run.startProgress()
                .step(
                        "system",
                        test.system().name() + " " + version + " is ready on every node",
                        run.millisSince(began));
        if (run.inherited().isEmpty()) { // The check expects a system without data.
            checkClient(run.entry(cluster).get(0));
        }
    }

    /** Such a run restarts nodes all the time, so a proxy that hides their closed ports would delay many elections. */
    private boolean hitsOnlyProcessesRapidly() {
        Test test = run.test;
        List<String> kinds = new ArrayList<>(List.of("kill", "pause", "disk"));
        test.system().actions().forEach(action -> kinds.add(action.name()));
        return test.settings().get(Setting.RAPID)
                && !run.sendsSingleOperations()
                && (run.replicaLinks == null || !run.replicaLinks.isInstalled())
                && run.provider.offers(Capability.LOCAL_CONTAINERS)
                && test.plan().faults().stream().allMatch(entry -> kinds.contains(entry.kind()));
    }

    private void checkClient(Node node) {
        try {
            run.connections.checkBeforeLoad(node).ifPresent(run.progress::note);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // The load ends at once.
        }
    }

    private void prepare(Field field) {
        Node node = run.entry(field.cluster()).get(0);
        try {
            run.connections.prepare(node, field.clock(), run::isStopped);
        } catch (Exception e) {
            if (!run.isStopped()) {
                throw new IllegalStateException(
                        "the workload could not be prepared on " + node + ": " + e.getMessage(), e);
            }
            LOG.info("the workload was not prepared on {} when the run was stopped", node, e);
        }
    }

    private void warmUp(Node node) {
        try {
            run.connections.warmUp(node, () -> false);
        } catch (Exception e) {
            LOG.info("the first call to {} failed", node, e); // If it persists, the history shows it.
        }
    }
}
