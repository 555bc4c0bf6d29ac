package dev.faultline.systems.redis;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Permissions;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.VersionedTransactions.Isolation;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.tls.ClientTls;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Clients of any server that implements the Redis protocol. */
public final class RedisClients implements Registers.Offered, Sets.Offered, Transactions.Offered, Permissions.Offered {
    static final Option READS = Option.oneOf(
            "reads",
            "which nodes answer reads; primary: only a node that believes it is"
                    + " the primary, even if it was replaced; any: replicas too",
            "primary",
            "any");

    static final Option ISOLATION = KeyValueTransactions.option(Isolation.SERIALIZABLE, Isolation.READ_COMMITTED);

    private final Function<Node, RedisEndpoint> server;
    private final int replicasMin;

    /**
     * @param server returns the {@code redis://user:password@host:port/database} at which this process reaches a node's
     *     server
     */
    public RedisClients(Function<Node, URI> server) {
        this(server, Optional.empty());
    }

    /** @param tls if present, clients use TLS */
    public RedisClients(Function<Node, URI> server, Optional<ClientTls> tls) {
        this(node -> RedisEndpoint.at(server.apply(node), tls.map(settings -> settings.sockets(node))), 1);
    }

    /**
     * @param replicasMin the fewest replicas that {@code durability=wait} waits for; 0 if the server's own setting is
     *     known to be right
     */
    RedisClients(Function<Node, RedisEndpoint> server, int replicasMin) {
        this.server = server;
        this.replicasMin = replicasMin;
    }

    /** The options of these clients. */
    public static List<Option> options() {
        return List.of(
                READS,
                Option.oneOf(
                        "durability",
                        "when a write is acknowledged; none: once the primary has it; wait:"
                                + " once min-replicas-to-write replicas (at least one) have it too",
                        "none",
                        "wait"),
                ISOLATION);
    }

    @Override
    public boolean deletes() {
        return true;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws DefiniteFailure {
        return new RedisRegisters(connection(node, options, timeout));
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws DefiniteFailure {
        return new RedisSets(connection(node, options, timeout));
    }

    /** Replication is asynchronous, and a replaced primary keeps answering until it learns of the failover. */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Transactions transactions(Node node, Options options, Duration timeout) throws Exception {
        return new RedisTransactions(KeyValueTransactions.isolation(options), () -> connection(node, options, timeout));
    }

    @Override
    public Permissions permissions(Node node, Options options, Duration timeout) throws DefiniteFailure {
        return new RedisPermissions(
                server.apply(node), options.get(Permissions.SCOPE).equals("cluster"), timeout);
    }

    @Override
    public boolean keepsPermissionsPerNode() {
        return true;
    }

    private RedisConnection connection(Node node, Options options, Duration timeout) throws DefiniteFailure {
        return new RedisConnection(
                server.apply(node),
                options.get("reads").equals("primary"),
                options.get("durability").equals("wait"),
                replicasMin,
                timeout);
    }
}
