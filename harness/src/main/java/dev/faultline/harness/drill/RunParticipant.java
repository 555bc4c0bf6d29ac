package dev.faultline.harness.drill;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.OperationTimeout;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.kind.membership.MemberReads;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.store.FaultsRecord;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A drill or a measurement that takes part in one run. The run calls the methods in the order in which they are declared.
 * If it fails, it skips the rest of them, except for {@link #closeLoad} and the last two.
 */
public interface RunParticipant {
    /** Checks the settings that need no cluster, so that a mistake in them ends the run early. */
    default void beforeCluster() {}

    /** Returns a provider whose nodes have what this participant needs. */
    default Provider equip(Provider provider) {
        return provider;
    }

    /** The nodes exist, and the system does not run yet. */
    default void beforeStart(Field field) {}

    /** The system serves, and no client has connected yet. A run that is stopped early may skip this call. */
    default void afterStart(Field field) {}

    /** The workload is prepared, and the run's clock has not started. */
    default void beforeLoad(Field field) {}

    /** @param began whether the first fault has begun; any thread may ask */
    default void faultsPlanned(BooleanSupplier began) {}

    /** How a fault can tell whether one member has the acknowledged data; empty if this participant does not follow the writes. */
    default Optional<MemberReads> memberReads() {
        return Optional.empty();
    }

    /** Tells a participant that has a load of its own how to take its samples. */
    default void samplesPlanned(SampleTiming timing) {}

    /** @param origin the reading of the field's clock at the history's time zero */
    default void loadStarted(Field field, long origin) {}

    /** Returns the client, or a wrapper that observes its calls. */
    default ClientProcess observe(ClientProcess client) {
        return client;
    }

    /** Returns the observed client of this node, or a wrapper that sends further requests. */
    default ClientProcess around(ClientProcess client, Node node, OperationTimeout timeout) {
        return client;
    }

    /** Returns the operations of the whole run, or a wrapper that passes them the outcomes of those further requests. */
    default Generator reportedTo(Generator run) {
        return run;
    }

    /**
     * Whether a random fault should last longer, because the participant's own load has not met it yet. It must not block.
     *
     * @param since when the fault took effect, on the field's clock
     */
    default boolean prolongsFault(long since) {
        return false;
    }

    /** The wait for recovery has ended. The run calls it on the fault thread, and may skip it if it is stopped early. */
    default void beforeFinalReads(boolean recovered) {}

    /** The final operations are done and the faults are healed, but the clients are still open. */
    default void loadEnded(FaultsRecord faults, long origin) {}

    /** Releases what {@link #loadStarted} began. The run calls it after it has closed the history, also if the load failed. */
    default void closeLoad() {}

    /** The history is complete, so the participant may change the system. */
    default void afterLoad(Field field) throws InterruptedException {}

    /** Releases everything else. The run calls it whenever a cluster was created, before it collects the logs. */
    default void beforeTearDown(Cluster cluster) {}

    /** All evidence is stored and the logs are collected, so no damage to the system can reach another claim. */
    default void afterLogs() {}
}
