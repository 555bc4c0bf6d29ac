package com.example.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.VersionedRegisters;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import io.nats.client.Connection;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.PublishOptions;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;

/** One connection to one server: registers are the last message of a subject, the journal is a subject as a whole. */
final class NatsClient implements VersionedRegisters, ClientProcess {
    private static final String STREAM = "FAULTLINE";
    private static final int NO_MESSAGE = 10037;
    private static final int WRONG_SEQUENCE = 10071;

    private final Duration timeout;
    private final Connection connection;
    private final JetStream stream;
    private final JetStreamManagement manager;

    NatsClient(Node node, Duration timeout) throws Exception {
        this.timeout = timeout;
        this.connection = io.nats.client.Nats.connect(Options.builder()
                .server("nats://" + node.endpoint(4222))
                .connectionTimeout(timeout)
                .noReconnect()
                .ignoreDiscoveredServers()
                .build());
        JetStreamOptions patience =
                JetStreamOptions.builder().requestTimeout(timeout).build();
        this.stream = connection.jetStream(patience);
        this.manager = connection.jetStreamManagement(patience);
    }

    /** Does nothing when it is there. */
    static void makeStream(Cluster cluster, dev.faultline.harness.option.Options options) throws Exception {
        try (NatsClient client = new NatsClient(cluster.nodes().get(0), Duration.ofSeconds(5))) {
            client.manager.addStream(StreamConfiguration.builder()
                    .name(STREAM)
                    .subjects("register.>", "journal")
                    .replicas(Math.min(5, cluster.nodes().size()))
                    .allowDirect(options.get("reads").equals("direct"))
                    .maxMessages(options.number("max-messages"))
                    .build());
        }
    }

    static String streamLeader(Node node) throws Exception {
        try (NatsClient client = new NatsClient(node, Duration.ofMillis(700))) {
            return client.manager.getStreamInfo(STREAM).getClusterInfo().getLeader();
        }
    }

    @Override
    public Held held(String key) throws Exception {
        MessageInfo last = unless(NO_MESSAGE, () -> manager.getLastMessage(STREAM, "register." + key));
        return last == null ? null : new Held(value(last.getData()), last.getSeq());
    }

    @Override
    public void write(String key, long value) throws Exception {
        publish("register." + key, value, null);
    }

    @Override
    public boolean writeIf(String key, long version, long value) throws Exception {
        PublishOptions same =
                PublishOptions.builder().expectedLastSubjectSequence(version).build();
        return unless(WRONG_SEQUENCE, () -> publish("register." + key, value, same)) != null;
    }

    private long publish(String subject, Object value, PublishOptions condition) throws Exception {
        return stream.publish(subject, value.toString().getBytes(UTF_8), condition)
                .getSeqno();
    }

    /** The journal: {@code append 5} and {@code at [place 5]} are answered with place and value, {@code scan} with all of them. */
    @Override
    public Completion invoke(Invocation asked) throws Exception {
        return Completion.ok(
                switch (asked.function()) {
                    case "append" -> List.of(publish("journal", asked.value(), null), asked.value());
                    case "at" -> {
                        long place = (long) ((List<?>) asked.value()).get(0);
                        MessageInfo there = unless(NO_MESSAGE, () -> manager.getMessage(STREAM, place));
                        yield Arrays.asList(place, there == null ? null : value(there.getData()));
                    }
                    case "scan" -> scan();
                    default -> throw new DefiniteFailure("no function " + asked.function());
                });
    }

    private List<List<Long>> scan() throws Exception {
        List<List<Long>> found = new ArrayList<>();
        JetStreamSubscription all = stream.subscribe(
                "journal",
                PushSubscribeOptions.builder().stream(STREAM).ordered(true).build());
        for (long left = all.getConsumerInfo().getCalculatedPending(); left > 0; ) {
            Message message = all.nextMessage(timeout);
            if (message == null) {
                throw new IOException("the scan stopped after " + found.size() + " messages");
            }
            found.add(List.of(message.metaData().streamSequence(), value(message.getData())));
            left = message.metaData().pendingCount();
        }
        return found;
    }

    /** Null where the server answers with that error. */
    private static <T> T unless(int error, Callable<T> request) throws Exception {
        try {
            return request.call();
        } catch (JetStreamApiException e) {
            if (e.getApiErrorCode() == error) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long value(byte[] data) {
        return Long.parseLong(new String(data, UTF_8));
    }
}
