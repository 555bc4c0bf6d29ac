package dev.faultline.systems.kafka;

import dev.faultline.harness.cluster.Node;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * Sends requests to one specific node, each on a new connection. Kafka's clients cannot do that, because they choose
 * the broker themselves.
 */
record BrokerRequests(InetSocketAddress address, BrokerLogin login, Duration patience)
        implements TopicRecoveryCheck.Brokers {
    /** The first two bytes of a TLS alert, which would otherwise be read as the length of a huge answer. */
    private static final int TLS_ALERT = 0x1503;

    private static final TopicPartition QUORUM = new TopicPartition("__cluster_metadata", 0);

    static BrokerRequests toBroker(Node node, Duration timeout) {
        return new BrokerRequests(node.fromHere(BrokerSettings.CLIENT_PORT), BrokerLogin.NONE, timeout);
    }

    static boolean isAnsweredBy(Node node, Duration timeout) {
        try {
            toBroker(node, timeout).metadata();
            return true;
        } catch (IOException e) {
            return false; // a broker that does not respond is not ready
        }
    }

    /**
     * The epoch in which the node claims to be the active controller; empty if it does not claim that or does not
     * respond.
     */
    static Optional<Integer> epochLedBy(Node node, Duration timeout) {
        try {
            InetSocketAddress controller = node.fromHere(BrokerSettings.CONTROLLER_PORT);
            var answer = (DescribeQuorumResponse) new BrokerRequests(controller, BrokerLogin.NONE, timeout)
                    .call(new DescribeQuorumRequest.Builder(DescribeQuorumRequest.singletonRequest(QUORUM)));
            return answer.data().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(quorum -> quorum.errorCode() == Errors.NONE.code())
                    .map(quorum -> quorum.leaderEpoch())
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The brokers that are up, and all topics. */
    MetadataResponse metadata() throws IOException {
        return (MetadataResponse) call(MetadataRequest.Builder.allTopics());
    }

    /** Creates those of the topics that do not exist, each with this number of partitions and of replicas. */
    void create(List<String> topics, int size) throws IOException {
        var wanted = new CreateTopicsRequestData().setTimeoutMs((int) patience.toMillis());
        // The signature of the concrete class's method differs between versions of the driver.
        Collection<CreatableTopic> created = wanted.topics();
        for (String topic : topics) {
            created.add(
                    new CreatableTopic().setName(topic).setNumPartitions(size).setReplicationFactor((short) size));
        }
        var answer = (CreateTopicsResponse) call(new CreateTopicsRequest.Builder(wanted));
        for (var result : answer.data().topics()) {
            Errors error = Errors.forCode(result.errorCode());
            if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                throw new IOException(
                        "topic " + result.name() + " was not created: " + error + " " + result.errorMessage());
            }
        }
    }

    /**
     * Whether these topics and the internal topics for groups and transactions exist. The requests make the broker
     * create missing ones.
     */
    boolean hasOrMakes(List<String> topics) throws IOException {
        boolean has = ((MetadataResponse) call(new MetadataRequest.Builder(topics, true)))
                .errors()
                .isEmpty();
        for (CoordinatorType type : List.of(CoordinatorType.GROUP, CoordinatorType.TRANSACTION)) {
            var any = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of("any"));
            has &= ((FindCoordinatorResponse) call(new FindCoordinatorRequest.Builder(any)))
                    .coordinators().stream().allMatch(found -> found.errorCode() == Errors.NONE.code());
        }
        return has;
    }

    /**
     * The highest end offset of each partition among all its replicas. The offsets that consumers see exclude
     * unreplicated messages and those behind an open transaction, although both may have been acknowledged.
     */
    Map<TopicPartition, Long> ends(String topic) throws IOException {
        Map<TopicPartition, Long> ends = new HashMap<>();
        endsOnReplicas(topic).forEach((partition, all) -> ends.put(partition, Collections.max(all)));
        return ends;
    }

    @Override
    public int leastInSync(String topic) throws IOException {
        var wanted = new DescribeConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id())
                .setResourceName(topic)
                .setConfigurationKeys(List.of(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG));
        var answer = (DescribeConfigsResponse) call(
                new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData().setResources(List.of(wanted))));
        return answer.data().results().stream()
                .flatMap(result -> result.configs().stream())
                .map(setting -> Integer.valueOf(setting.value()))
                .findFirst()
                .orElseThrow(() -> new IOException("the settings of topic " + topic + " are not told"));
    }

    @Override
    public Map<TopicPartition, Set<Long>> endsOnReplicas(String topic) throws IOException {
        List<PartitionInfo> partitions = metadata().buildCluster().partitionsForTopic(topic);
        if (partitions.isEmpty()) {
            throw new IOException("topic " + topic + " is not known");
        }
        ListOffsetsTopic wanted = new ListOffsetsTopic().setName(topic);
        for (PartitionInfo each : partitions) {
            wanted.partitions()
                    .add(new ListOffsetsPartition()
                            .setPartitionIndex(each.partition())
                            .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        var request = ListOffsetsRequest.Builder.forReplica(
                        ApiKeys.LIST_OFFSETS.latestVersion(false), ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTargetTimes(List.of(wanted));
        Map<TopicPartition, Set<Long>> ends = new HashMap<>();
        for (var replica : partitions.get(0).replicas()) {
            if (replica.isEmpty()) {
                throw new IOException("broker " + replica.id() + " is away");
            }
            var answer = (ListOffsetsResponse)
                    new BrokerRequests(new InetSocketAddress(replica.host(), replica.port()), login, patience)
                            .call(request);
            for (var end : answer.topics().get(0).partitions()) {
                if (end.errorCode() != Errors.NONE.code()) {
                    throw new IOException("broker " + replica.id() + " answers " + Errors.forCode(end.errorCode()));
                }
                ends.computeIfAbsent(new TopicPartition(topic, end.partitionIndex()), any -> new HashSet<>())
                        .add(end.offset());
            }
        }
        return ends;
    }

    /** Uses the latest version of the request that both the driver and the node know. */
    private AbstractResponse call(AbstractRequest.Builder<?> builder) throws IOException {
        try (Socket socket = login.socket(address.getHostString())) {
            socket.setSoTimeout((int) patience.toMillis());
            socket.connect(address, socket.getSoTimeout());
            var known = ((ApiVersionsResponse) exchange(socket, new ApiVersionsRequest.Builder().build((short) 0)))
                    .apiVersion(builder.apiKey().id);
            if (known == null) {
                throw new IOException(address + " does not support the request " + builder.apiKey());
            }
            login.logIn(request -> exchange(socket, request));
            short version = (short) Math.min(known.maxVersion(), builder.latestAllowedVersion());
            return exchange(socket, builder.build(version));
        }
    }

    private static AbstractResponse exchange(Socket socket, AbstractRequest request) throws IOException {
        RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "faultline", 0);
        ByteBuffer body = request.serializeWithHeader(header);
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
        socket.getOutputStream().write(frame);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        if (length >>> Short.SIZE == TLS_ALERT) {
            throw new IOException("the broker expects TLS");
        }
        byte[] answer = new byte[length];
        in.readFully(answer);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(answer), header);
    }
}
