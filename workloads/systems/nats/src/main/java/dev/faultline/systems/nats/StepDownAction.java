package dev.faultline.systems.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.clients.Login;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.Message;
import io.nats.client.api.ClusterInfo;
import io.nats.client.api.StreamInfo;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** The maintenance action that asks the leader of the clients' stream to hand over to another replica. */
final class StepDownAction implements Action.Step {
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Function<Node, InetSocketAddress> server;
    private final Login login;

    private StepDownAction(Function<Node, InetSocketAddress> server, Login login) {
        this.server = server;
        this.login = login;
    }

    /** @param server returns the address at which this process reaches a node's server */
    static Action action(Function<Node, InetSocketAddress> server, Login login) {
        return Action.maintenance("step-down", new StepDownAction(server, login))
                .about("asks the leader of the stream with the most messages to step down")
                .verifies("another server leads the stream")
                .nodesMin(2)
                .retried()
                .timeout(Duration.ofSeconds(15));
    }

    @Override
    public String run(Node node, Cluster cluster, Duration timeout) throws Exception {
        try (NatsConnection connection = new NatsConnection(node, server.apply(node), login, REPLY_TIMEOUT)) {
            JetStreamManagement streams = connection.management();
            StreamInfo used = streams.getStreams().stream()
                    .max(Comparator.comparingLong(info -> info.getStreamState().getLastSequence()))
                    .orElseThrow(() -> new IOException("there is no stream yet"));
            String stream = used.getConfiguration().getName();
            String before = leader(streams, stream).orElseThrow(() -> new IOException(stream + " has no leader"));
            Message reply = connection.driver.request("$JS.API.STREAM.LEADER.STEPDOWN." + stream, null, REPLY_TIMEOUT);
            String answer = reply == null || reply.getData() == null ? "" : new String(reply.getData(), UTF_8);
            if (!answer.contains("\"success\":true")) {
                throw new IOException("the request to step down got " + (answer.isEmpty() ? "no answer" : answer));
            }
            AtomicReference<String> after = new AtomicReference<>(before);
            if (!Await.until(Clock.system(), timeout.dividedBy(2), POLL, () -> {
                leader(streams, stream).ifPresent(after::set);
                return !before.equals(after.get());
            })) {
                throw new IOException("no other server took over " + stream + " from " + before);
            }
            return "moved the leadership of stream " + stream + " from " + before + " to " + after.get();
        }
    }

    /** Empty during an election. */
    private static Optional<String> leader(JetStreamManagement streams, String stream) {
        try {
            return Optional.ofNullable(streams.getStreamInfo(stream).getClusterInfo())
                    .map(ClusterInfo::getLeader)
                    .filter(name -> !name.isEmpty());
        } catch (IOException | JetStreamApiException e) {
            return Optional.empty();
        }
    }
}
