package dev.faultline.systems.reference;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import dev.faultline.harness.client.Counters;
import dev.faultline.harness.client.Locks;
import dev.faultline.harness.client.Memberships;
import dev.faultline.harness.client.Queues;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Tasks;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.Watches;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.simulated.SimulatedSystem;
import java.time.Duration;

/**
 * Creates the clients for all services of the client protocol. A subclass offers a service by declaring its interface,
 * such as {@link Registers.Offered}, and inherits the methods from here.
 */
abstract class ReferenceClients extends SimulatedSystem {

    /** The options of a reference cluster can turn off the repair of its replicas. */
    @Override
    public boolean replicasConverge(Options options) {
        return false;
    }

    /** Returns the peer address of the node with this number. */
    abstract String address(Node via, int number);

    /** Creates a client that uses the consistency levels in the options. */
    private static ProtocolClient client(Node node, Options options, Duration timeout) {
        return new ProtocolClient(ReferenceHost.of(node).connect(), timeout, false, ChosenLevels.of(options));
    }

    public Registers registers(Node node, Options options, Duration timeout) {
        return memberships(node, options, timeout);
    }

    public Memberships memberships(Node node, Options options, Duration timeout) {
        return new ProtocolRegisters(client(node, options, timeout), number -> address(node, number));
    }

    public Sets sets(Node node, Options options, Duration timeout) {
        return new ProtocolSets(client(node, options, timeout));
    }

    /** Commands whose outcome is unknown are sent again where the workload's option {@code resend} says so. */
    public Counters counters(Node node, Options options, Duration timeout) {
        boolean resends = options.all().getOrDefault("resend", "no").equals("yes");
        return new ProtocolCounters(
                new ProtocolClient(ReferenceHost.of(node).connect(), timeout, resends, ChosenLevels.of(options)));
    }

    public Queues queues(Node node, Options options, Duration timeout) {
        return new ProtocolQueues(ProtocolClient.of(node, timeout));
    }

    public Locks locks(Node node, Options options, Duration timeout) {
        return new ProtocolLocks(ProtocolClient.of(node, timeout));
    }

    public Watches watches(Node node, Options options, Duration timeout) {
        return new ProtocolWatches(ProtocolClient.of(node, timeout));
    }

    public Tasks tasks(Node node, Options options, Duration timeout) {
        return new ProtocolTasks(ProtocolClient.of(node, timeout));
    }

    /** The system has to have the option that {@link KeyValueTransactions#option} makes. */
    public Transactions transactions(Node node, Options options, Duration timeout) {
        return new ProtocolTransactions(ProtocolClient.of(node, timeout), KeyValueTransactions.isolation(options));
    }
}
