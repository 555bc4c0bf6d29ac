package dev.faultline.systems.nats;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Sets;
import io.nats.client.JetStream;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import io.nats.client.api.StreamInfoOptions;
import java.io.IOException;
import java.util.Collection;

/** A set as a stream with one subject for each element. A read lists the subjects for which the leader has a message. */
record NatsSets(NatsConnection connection) implements Sets {
    static final String STREAM = "elements";

    /** Does nothing if the stream exists. */
    static void create(JetStreamManagement management, int replicas) throws IOException, JetStreamApiException {
        management.addStream(StreamConfiguration.builder()
                .name(STREAM)
                .subjects(STREAM + ".*")
                .replicas(replicas)
                .build());
    }

    @Override
    public void add(long element) throws Exception {
        JetStream stream = connection.driver.jetStream(connection.patience);
        NatsConnection.publish(() -> stream.publish(STREAM + "." + element, NatsConnection.bytes(element)));
    }

    @Override
    public Collection<Long> read() throws Exception {
        StreamInfo stream = connection.management().getStreamInfo(STREAM, StreamInfoOptions.allSubjects());
        if (!NatsQueues.isFromLeader(stream.getClusterInfo())) {
            throw new DefiniteFailure("the stream's leader did not answer");
        }
        // Subjects come in sorted pages of 100,000, so an element that is added meanwhile makes the pages overlap.
        return stream.getStreamState().getSubjects().stream()
                .map(subject -> Long.valueOf(subject.getName().substring(STREAM.length() + 1)))
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        connection.close();
    }
}
