package dev.faultline.harness.run.internal.lifecycle;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.disk.DiskFault;
import dev.faultline.harness.fault.disk.NodeDisk;
import dev.faultline.harness.fault.internal.trap.DiskHelper;
import dev.faultline.harness.fault.internal.trap.Trap;
import dev.faultline.harness.fault.internal.trap.TrapEffect;
import dev.faultline.harness.option.internal.ExtendLoad;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.run.internal.Participant;
import dev.faultline.harness.store.internal.FailedStarts;
import dev.faultline.harness.system.NodeLogs;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the system on the nodes, waits until it serves, and prepares the workload. */
public record StartStage(RunContext run, List<Participant> participants) {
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
        boolean disks = DiskFault.in(test.plan());
        if (disks) {
            NodeDisk.mount(cluster, test.system());
            if (test.plan().faults().stream().anyMatch(StartStage::needsStrictDirectories)) {
                cluster.each(
                        cluster.nodes(),
                        node -> DiskHelper.of(cluster, node).ifPresent(disk -> disk.command("strict")));
            }
        }
        if (!comesUp(field, began)) {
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
        run.progress.step(
                "system", test.system().name() + " " + version + " is ready on every node", run.millisSince(began));
        checkClient(run.entry(cluster).get(0));
    }

    private static boolean needsStrictDirectories(PlanEntry entry) {
        return entry instanceof Scheduled scheduled
                && scheduled.fault() instanceof Trap trap
                && trap.effect() == TrapEffect.LOSE_STRICT;
    }

    /** Returns false if the run ends without any load. */
    private boolean comesUp(Field field, long began) {
        Test test = run.test;
        Cluster cluster = field.cluster();
        try (FirstStartTraps traps = new FirstStartTraps(field, test.plan())) {
            traps.arm();
            try {
                cluster.each(cluster.nodes(), node -> test.system().start(node, cluster, test.options(), true));
            } catch (IllegalStateException e) {
                if (!run.isStopped()) {
                    throw e;
                }
                LOG.info("the run was stopped before all nodes were started", e);
                return false;
            }
            Optional<String> failure;
            do {
                traps.inject((name, sentence) -> {
                    run.firstStartFaults.add(name + ": " + sentence);
                    run.progress.step(name, run.names(cluster).in(sentence) + "  proved", run.millisSince(began));
                });
                failure = new StartupWait(field, run.folder, run.progress::note)
                        .failure(() -> run.isStopped() || traps.isDue());
            } while (traps.isDue() && !run.isStopped());
            if (failure.isPresent()) {
                String reason = failure.get();
                reportFailedStart(
                        field,
                        traps.crash().orElseThrow(() -> new IllegalStateException(reason + latencyHint())),
                        reason);
                return false;
            }
            if (ExtendLoad.isOn(test.options().all())) {
                run.earlyIncidents.addAll(traps.failures());
            }
            return true;
        }
    }

    /** A crash in the first start has left the system unable to start, which is a finding and no error of the run. */
    private void reportFailedStart(Field field, Trap crash, String reason) {
        Node node = field.cluster().node(crash.targets().first());
        new FailedStarts(List.of(new FailedStarts.Failure(
                        node.name(),
                        "a crash in its first start (" + crash.description() + ")",
                        reason.lines().findFirst().orElse("").replaceFirst("; the last lines of .*", ""),
                        NodeLogs.last(field.system(), field.cluster(), node, FailedStarts.Failure.LINES))))
                .write(run.folder);
        run.stop();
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
            LOG.info("the first call to {} failed", node, e); // The run itself will show what that means.
        }
    }

    /** An election may never finish on a slow network, so the message reminds the user of the option. */
    private String latencyHint() {
        Duration latency = run.test.latency();
        return latency == null ? "" : " (--latency: messages between nodes take " + latency.toMillis() + " ms)";
    }
}
