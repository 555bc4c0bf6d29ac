package dev.faultline.systems.nats;

import dev.faultline.clients.Login;
import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.ReadGuarantee;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.Action;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Clients of any NATS cluster with JetStream. A client that does not find its stream creates it. */
public final class NatsClients implements Registers.Offered, Sets.Offered, BrokerQueues.Offered {
    private static final Option REPLICAS =
            Option.oneOf("replicas", "the number of replicas of each stream", "3", "1", "2", "4", "5");

    /** JetStream's error codes for a missing stream and a missing consumer. */
    private static final Set<Integer> NOT_FOUND = Set.of(10059, 10014);

    private final Function<Node, InetSocketAddress> server;
    private final Login login;

    /** @param server returns the address at which this process reaches a node's server */
    public NatsClients(Function<Node, InetSocketAddress> server) {
        this(server, Login.NONE);
    }

    /** Clients with credentials or TLS. */
    public NatsClients(Function<Node, InetSocketAddress> server, Login login) {
        this.server = server;
        this.login = login;
    }

    /** The options of these clients. */
    public static List<Option> options() {
        return List.of(NatsRegisters.READS, REPLICAS);
    }

    /** The maintenance actions that need only the clients' address. */
    public List<Action> actions() {
        return List.of(StepDownAction.action(server, login));
    }

    /** A leader that was replaced keeps answering for a while, and only newer servers can confirm a read. */
    @Override
    public ReadGuarantee readGuarantee(Options options) {
        return ReadGuarantee.MAY_BE_STALE;
    }

    @Override
    public Registers registers(Node node, Options options, Duration timeout) throws Exception {
        NatsConnection connection = connect(
                node,
                timeout,
                api -> api.getStreamInfo(NatsRegisters.STREAM),
                api -> NatsRegisters.create(api, replicas(options), options));
        return new NatsRegisters(connection, options);
    }

    @Override
    public Sets sets(Node node, Options options, Duration timeout) throws Exception {
        return new NatsSets(connect(
                node,
                timeout,
                api -> api.getStreamInfo(NatsSets.STREAM),
                api -> NatsSets.create(api, replicas(options))));
    }

    @Override
    public BrokerQueues queues(Node node, Options options, Duration timeout) throws Exception {
        NatsConnection connection = connect(
                node,
                timeout,
                api -> api.getConsumerInfo(BrokerQueues.QUEUE, NatsQueues.CONSUMER),
                api -> NatsQueues.create(api, replicas(options)));
        return new NatsQueues(connection, timeout);
    }

    private static int replicas(Options options) {
        return (int) options.number(REPLICAS.name());
    }

    private interface Request {
        void send(JetStreamManagement api) throws IOException, JetStreamApiException;
    }

    private NatsConnection connect(Node node, Duration timeout, Request find, Request create) throws Exception {
        NatsConnection connection = new NatsConnection(node, server.apply(node), login, timeout);
        try {
            if (isMissing(connection, find)) {
                create.send(connection.management());
            }
            return connection;
        } catch (IOException | JetStreamApiException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static boolean isMissing(NatsConnection connection, Request find)
            throws IOException, JetStreamApiException {
        try {
            find.send(connection.management());
            return false;
        } catch (JetStreamApiException e) {
            if (NOT_FOUND.contains(e.getApiErrorCode())) {
                return true;
            }
            throw e;
        }
    }
}
