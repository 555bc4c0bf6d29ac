package dev.faultline.harness.run.stage;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.InterceptedClient;
import dev.faultline.harness.client.capability.DeclaresWrites;
import dev.faultline.harness.client.capability.SharesData;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.drill.RunParticipant;
import dev.faultline.harness.drill.assertions.AssertionSettings;
import dev.faultline.harness.drill.redundancy.AcknowledgedData;
import dev.faultline.harness.fault.kind.disk.DiskFault;
import dev.faultline.harness.fault.kind.tier.TierFaultCatalog;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.Monitoring;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.system.check.HasChecks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that several runs use one after the other. Each gets {@linkplain SharesData keys of its own} and only its own part of the
 * logs, so its history is checked as if it had been alone. Its final failover also reads the earlier data. One run uses it at a time.
 */
public final class KeptCluster implements AutoCloseable {
    /** The ranges of later runs would reach those of the final failover. */
    private static final int RUNS_MAX = 200;

    /** A run's timeouts do not allow for reading much more than its own data. */
    private static final int ELEMENTS_MAX = 10_000;

    private final List<Test> earlier = new ArrayList<>();
    private final EarlierLogLines logs = new EarlierLogLines();
    private final Map<String, AcknowledgedData> data = new HashMap<>();
    private @Nullable Cluster cluster;
    private volatile boolean spent;

    /** Whether the test sets up nothing on its nodes that depends on its faults or watches all its data. */
    public static boolean suits(Test test, Provider provider) {
        SystemUnderTest system = test.system();
        return provider.offers(Capability.LOCAL_CONTAINERS)
                && system.topology(InitialNodeNames.of(test.shape().nodes()))
                                .groups()
                                .size()
                        <= 1
                && test.settings().isDefault(Setting.TRAP)
                && !StackUpgrade.isIn(test)
                && !DiskFault.in(test.plan())
                && TierFaultCatalog.in(test.plan(), system).isEmpty()
                && test.monitoring().equals(Monitoring.NONE)
                && !(system instanceof HasChecks || system instanceof AssertionSettings.Source);
    }

    /** Whether this test can be the next. A list that is declared by its request may return only so many rows. */
    public boolean accepts(Test test) {
        CalibrationPolicy load = new CalibrationPolicy(test);
        boolean declaresList = load.hasDeclaredClient() && load.readsWholeSet();
        // Retries and the reads of effects have clients of their own, which know no range.
        String workload = test.workload().name();
        boolean declaresWrites = test.system() instanceof DeclaresWrites declared
                && !(declared.idempotentFunctions(workload).isEmpty()
                        && declared.effects(workload).isEmpty());
        return !spent
                && !declaresWrites
                && !logs.areTooMany()
                && earlier.size() < RUNS_MAX
                && test.workload() instanceof SharesData
                && !declaresList
                && earlier.stream()
                        .allMatch(other -> other.shape().nodes() == test.shape().nodes());
    }

    /** The tests that have used the cluster so far. */
    public List<Test> earlier() {
        return List.copyOf(earlier);
    }

    /** The test with the system that has started the cluster, and that may remember its set-up and its logins. */
    public Test adopt(Test test) {
        return new Test(
                earlier.isEmpty() ? test.system() : earlier.get(0).system(),
                test.workload(),
                test.options(),
                test.shape(),
                test.faults(),
                test.plan(),
                test.seed(),
                test.version(),
                test.launch(),
                test.words(),
                test.objectives(),
                test.settings());
    }

    /** Null before the first run. */
    @Nullable
    Cluster running() {
        return cluster;
    }

    long offset() {
        return earlier.size() * SharesData.RANGE;
    }

    /** What the runs with a final failover have written, by the names of their workloads. */
    Map<String, AcknowledgedData> data() {
        return data;
    }

    /** Notes a change of the nodes that later runs must not inherit. */
    void spend() {
        spent = true;
    }

    /** Takes over the cluster at the end of a run. */
    void keep(Cluster used, Test test) {
        cluster = used;
        earlier.add(test);
        // Other workloads may change the members or turn on logins.
        if (!(test.workload() instanceof SharesData)) {
            spend();
        }
    }

    /** Gives the run's clients their range, and removes the lines of earlier runs from its logs. */
    RunParticipant participant(Test test, RunFolder folder) {
        long offset = offset();
        return new RunParticipant() {
            @Override
            public ClientProcess observe(ClientProcess client) {
                return test.workload() instanceof SharesData shared ? shared.inRange(measured(client), offset) : client;
            }

            @Override
            public void afterLogs() {
                logs.removeFrom(folder);
            }
        };
    }

    private ClientProcess measured(ClientProcess client) {
        return new InterceptedClient(client, call -> {
            Completion done = client.invoke(call);
            if (done.value() instanceof Collection<?> elements && elements.size() > ELEMENTS_MAX) {
                spend();
            }
            return done;
        });
    }

    /** Removes the nodes. */
    @Override
    public void close() {
        Cluster used = cluster;
        cluster = null;
        spent = true;
        if (used != null) {
            used.close();
        }
    }
}
