package dev.faultline.harness.run.connection;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The clients of a run, and what is asked of the system before they begin. */
public interface Connections {

    /**
     * Makes what clients are to find, once, on one node. Unless it succeeds there is no run. A node may listen before it takes clients, so a
     * connection that fails is tried again for a while.
     *
     * @param givenUp whether nobody wants the run any more
     */
    void prepare(Node node, Clock clock, BooleanSupplier givenUp) throws Exception;

    /** See {@link TakesOperations#checkBeforeLoad}. */
    default Optional<String> checkBeforeLoad(Node node) throws InterruptedException {
        return Optional.empty();
    }

    /**
     * Whatever makes the first operations slower than those after them, ahead of the run.
     *
     * @param again asked after each call whether there is to be another
     */
    void warmUp(Node node, BooleanSupplier again) throws Exception;

    /** The same by calls of all kinds, as one of several clients. */
    default void exercise(Node node, int client, BooleanSupplier again) throws Exception {
        warmUp(node, again);
    }

    /**
     * A client of that node.
     *
     * @param thread the thread that carries its process
     * @throws Exception when there is none to be had; nothing has then been sent
     */
    ClientProcess open(Node node, int thread, Duration timeout) throws Exception;

    /** By the service that the workload drives where the system offers it, else by clients that take operations as they are. */
    static Connections between(
            Workload<?> workload, SystemUnderTest system, Options options, ClientLevels levels, RunFolder folder) {
        return !workload.runsOn(system) && system instanceof TakesOperations takes
                ? new OperationConnections(workload, takes, options, folder)
                : new ServiceConnections<>(workload, system, options, levels);
    }
}
