package dev.faultline.systems.kafka;

import dev.faultline.clients.Login;
import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.MessageLogs;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.MetadataResponse;

/** Clients of any Kafka cluster. The first one creates the topics, with a partition and a replica for each broker. */
public final class KafkaClients implements MessageLogs.Offered, BrokerQueues.Offered {
    private static final Option BROKERS = Option.number(
            "brokers",
            "the number of brokers, which is also the number of partitions and replicas of each topic",
            3,
            1);

    private static final List<String> TOPICS = List.of(KafkaLogs.TOPIC, BrokerQueues.QUEUE);

    /** The shortest session that brokers allow by default. */
    private static final int SESSION_MILLIS = 6000;

    private static final Pattern OTHER_MACHINE = Pattern.compile("(?!127\\.|0\\.)\\d+(\\.\\d+){3}");

    private final Function<Node, InetSocketAddress> server;
    private final Login login;

    /** The nodes that clients have been opened for, by address. A run opens one for each node before its load begins. */
    private final Map<String, Node> brokers = new ConcurrentHashMap<>();

    /** @param server returns the address at which this process reaches a node's broker */
    public KafkaClients(Function<Node, InetSocketAddress> server) {
        this(server, Login.NONE);
    }

    /** Clients with credentials or TLS. */
    public KafkaClients(Function<Node, InetSocketAddress> server, Login login) {
        ClientSettings.requireDriver();
        this.server = server;
        this.login = login;
    }

    /** The options of these clients. */
    public static List<Option> options() {
        return List.of(
                ClientSettings.ACKS,
                ClientSettings.RETRIES,
                ClientSettings.ISOLATION,
                ClientSettings.GROUP_PROTOCOL,
                ClientSettings.OFFSET_RESET,
                BROKERS);
    }

    /** The options of clients with this login. */
    public static List<Option> options(Login login) {
        return login.hasUser()
                ? Stream.concat(options().stream(), Stream.of(BrokerLogin.MECHANISM))
                        .toList()
                : options();
    }

    @Override
    public MessageLogs messageLogs(Node node, Options options, Duration timeout) throws Exception {
        return new KafkaLogs(prepared(node, options, timeout));
    }

    @Override
    public BrokerQueues queues(Node node, Options options, Duration timeout) throws Exception {
        return new KafkaQueue(prepared(node, options, timeout));
    }

    private ClientSettings prepared(Node node, Options options, Duration timeout) throws Exception {
        ClientSettings.requireConsistent(options);
        InetSocketAddress first = server.apply(node);
        // Without a route to the containers, their addresses would be unreachable or would belong to other hosts.
        if (!first.getHostString().equals(node.address())) {
            throw new IOException("kafka:// clients connect to the containers' addresses, but this machine reaches "
                    + node + " only through a published port; see FAULTLINE_REACH");
        }
        brokers.put(node.address(), node);
        BrokerLogin secured = BrokerLogin.of(login, options, host -> brokers.getOrDefault(host, node));
        ClientSettings settings = new ClientSettings(first, secured, SESSION_MILLIS, options, timeout);
        MetadataResponse known = settings.questions().metadata();
        List<String> hosts =
                known.brokers().stream().map(broker -> broker.host()).toList();
        requireAddresses(hosts);
        List<String> topics =
                known.topicMetadata().stream().map(topic -> topic.topic()).toList();
        if (topics.containsAll(TOPICS) && topics.contains(Topic.TRANSACTION_STATE_TOPIC_NAME)) {
            return settings;
        }
        long expected = options.number(BROKERS.name());
        if (hosts.size() != expected || !hosts.contains(node.address())) {
            throw new IOException("expected " + expected + " brokers (--option brokers), one of them at "
                    + node.address() + ", but the cluster advertises " + hosts);
        }
        settings.questions().create(TOPICS, hosts.size());
        if (!settings.questions().hasOrMakes(TOPICS)) {
            throw new IOException("the brokers have not yet created the topics for offsets and transactions");
        }
        return settings;
    }

    /** The driver connects to whatever brokers advertise. On this machine, their names would mean other hosts. */
    static void requireAddresses(List<String> advertised) throws IOException {
        for (String host : advertised) {
            if (!OTHER_MACHINE.matcher(host).matches()) {
                throw new IOException("a broker advertises \"" + host + "\"; advertised.listeners must name the"
                        + " container's own IP address for the client port, as printed by hostname -i");
            }
        }
    }
}
