package dev.faultline.harness.run.execution;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Clients;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.metrics.Observing;
import dev.faultline.harness.run.fault.FaultInvoker;
import dev.faultline.harness.run.fault.FaultProcess;
import dev.faultline.harness.run.live.LiveJudge;
import dev.faultline.harness.run.live.Rounds;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Scheduler;
import java.nio.file.Path;
import java.time.Duration;

/** What a run takes from its surroundings: its time, and whether what goes on at once goes on in threads or in turns. */
public interface Execution {

    /** That of the cluster, by which faults wait and are measured. */
    Clock clock();

    /** Whose beginning is now. */
    Scheduler scheduler();

    Clients clients(ClientProcess.Factory factory, Duration timeout, Duration grace, Scheduler scheduler);

    FaultInvoker faults(FaultProcess process, Scheduler scheduler);

    Observing observe(Cluster cluster, SystemUnderTest system, RunFolder folder, Scheduler scheduler);

    /**
     * Runs an action now and then once per interval. On virtual time the action must let no time pass.
     *
     * @return stops the repetition
     */
    Runnable repeat(String name, Duration interval, Runnable action, Scheduler scheduler);

    /** Whether it takes the time of people. */
    boolean isRealTime();

    /** @param file where the judge tells how far it has come */
    Rounds rounds(LiveJudge judge, Scheduler scheduler, Path file);

    /** Virtual where the cluster has a time of its own, else real. */
    static Execution on(Cluster cluster, Clock machine) {
        return cluster.virtualTime()
                .<Execution>map(VirtualExecution::new)
                .orElseGet(() -> new RealExecution(cluster.clock(machine)));
    }
}
