package dev.faultline.systems.zookeeper;

import dev.faultline.clients.Login;
import dev.faultline.clients.keyvalue.KeyValueTransactions;
import dev.faultline.harness.client.LeaderElections;
import dev.faultline.harness.client.Locks;
import dev.faultline.harness.client.OneTimeWatches;
import dev.faultline.harness.client.Queues;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.VersionedTransactions.Isolation;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Clients of any ZooKeeper server. */
public final class ZooKeeperClients
        implements Registers.Offered,
                Sets.Offered,
                Locks.Offered,
                Queues.Offered,
                LeaderElections.Offered,
                OneTimeWatches.Offered,
                Transactions.Offered {
    private final Function<Node, ZooKeeperEndpoint> endpoint;

    /** @param endpoint returns the {@code host:port} at which this process reaches a node's server */
    public ZooKeeperClients(Function<Node, String> endpoint) {
        this(endpoint, Login.NONE);
    }

    /** Clients with TLS, or with a user and a password for SASL. */
    public ZooKeeperClients(Function<Node, String> endpoint, Login login) {
        this.endpoint = node ->
                new ZooKeeperEndpoint(endpoint.apply(node), login, login.tls().map(tls -> tls.sockets(node)));
    }

    /** The options of these clients. */
    public static List<Option> options() {
        return List.of(ReadMode.OPTION, KeyValueTransactions.option(Isolation.SERIALIZABLE, Isolation.READ_COMMITTED));
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws Exception {
        boolean deletes = "yes".equals(options.all().get("deletes"));
        return new ZooKeeperRegisters(endpoint.apply(node), ReadMode.of(options), deletes, timeout);
    }

    @Override
    public OneTimeWatches oneTimeWatches(Node node, Options options, Duration timeout) throws Exception {
        return new ZooKeeperWatches(endpoint.apply(node), timeout);
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws Exception {
        return new ZooKeeperSets(endpoint.apply(node), ReadMode.of(options), timeout);
    }

    @Override
    public boolean serializesInRealTime(Options options) {
        return readGuarantee(options) == ReadGuarantee.LINEARIZABLE;
    }

    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return ReadMode.of(options) == ReadMode.QUORUM ? ReadGuarantee.LINEARIZABLE : ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Transactions transactions(Node node, Options options, Duration timeout) throws Exception {
        return new ZooKeeperTransactions(
                endpoint.apply(node), KeyValueTransactions.isolation(options), ReadMode.of(options), timeout);
    }

    @Override
    public Locks locks(Node node, Options options, Duration timeout) throws Exception {
        return new CuratorLocks(endpoint.apply(node), timeout);
    }

    @Override
    public Queues queues(Node node, Options options, Duration timeout) throws Exception {
        return new CuratorQueues(endpoint.apply(node), ReadMode.of(options), timeout);
    }

    @Override
    public LeaderElections elections(Node node, Options options, Duration timeout) throws Exception {
        return new CuratorElections(endpoint.apply(node), timeout);
    }
}
