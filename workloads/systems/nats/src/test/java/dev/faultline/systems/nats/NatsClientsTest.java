package dev.faultline.systems.nats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.BrokerQueues;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import dev.faultline.systems.Door;
import dev.faultline.systems.NoShell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NatsClientsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String STORED = "{\"stream\":\"s\",\"seq\":1}";
    private static final String ACK = "$JS.ACK.messages.workers.1.1.1.1.0";

    /** Begins an answer that consists of several deliveries and the status that ends a pull. */
    private static final String BATCH = "batch ";

    private final Nats nats = new Nats();
    private final Options options = Options.resolve(nats.options(), Map.of());
    private final List<String> published = new CopyOnWriteArrayList<>();
    private final Door door = new Door("nats", this::serve);
    private final Node node =
            new Node("n1", "127.0.0.1", new NoShell(), port -> new InetSocketAddress("127.0.0.1", door.port()));

    /** To the next requests: a payload, a status, or nothing for hanging up. */
    private volatile String answer = "{\"config\":{\"name\":\"KV_registers\"}}";

    /** These answers are used once each, before {@link #answer}. */
    private final Queue<String> firstAnswers = new ConcurrentLinkedQueue<>();

    NatsClientsTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        door.close();
    }

    private void serve(Socket socket) throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        OutputStream out = socket.getOutputStream();
        out.write(
                "INFO {\"version\":\"2.15.3\",\"headers\":true,\"proto\":1,\"max_payload\":4096}\r\n".getBytes(UTF_8));
        List<String[]> subscriptions = new ArrayList<>();
        for (String line = in.readLine(); line != null && !answer.isEmpty(); line = in.readLine()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("PING")) {
                out.write("PONG\r\n".getBytes(UTF_8));
            } else if (words[0].equals("SUB")) {
                subscriptions.add(words);
            } else if (words[0].endsWith("PUB")) {
                published.add(words[1]);
                for (String[] inbox : subscriptions) {
                    if (words[2].startsWith(inbox[1].replace("*", "")) && !words[1].contains(".DELETE.")) {
                        out.write(reply(words[2] + " " + inbox[2]).getBytes(UTF_8));
                    }
                }
            }
        }
        socket.close();
    }

    private String reply(String to) {
        String text = firstAnswers.isEmpty() ? answer : firstAnswers.remove();
        if (!text.startsWith(BATCH)) {
            return reply(to, text);
        }
        StringBuilder replies = new StringBuilder();
        for (String delivery : text.substring(BATCH.length()).split(" ", -1)) {
            replies.append("MSG elements.%3$s %1$s $JS.ACK.elements.c.1.%2$s.1.0 1\r\n%3$s\r\n"
                    .formatted(
                            to.split(" ", -1)[1], delivery.substring(0, 3).replace('/', '.'), delivery.substring(4)));
        }
        return replies + reply(to, "NATS/1.0 408 Request Timeout");
    }

    private static String reply(String to, String text) {
        return text.startsWith("NATS/")
                ? "HMSG %s %2$d %2$d\r\n%3$s\r\n\r\n\r\n".formatted(to, text.length() + 4, text)
                : "MSG %s %d\r\n%s\r\n".formatted(text.startsWith("{") ? to : to + " " + ACK, text.length(), text);
    }

    private static String error(int code, String description) {
        return "{\"error\":{\"code\":503,\"err_code\":" + code + ",\"description\":\"" + description + "\"}}";
    }

    @Test
    void only_a_message_that_was_handed_to_nobody_has_failed() throws Exception {
        try (BrokerQueues queues = nats.queues(node, options, TIMEOUT)) {
            answer = "NATS/1.0 503";
            assertThatThrownBy(() -> queues.enqueue("q", 1)).isInstanceOf(DefiniteFailure.class);
            answer = error(10077, "no");
            assertThatThrownBy(() -> queues.enqueue("q", 2)).isNotInstanceOf(DefiniteFailure.class);
            assertThat(published).as("each is sent once").containsExactly("q", "q");
            answer = "";
            assertThatThrownBy(() -> queues.enqueue("q", 3)).isNotInstanceOf(DefiniteFailure.class);
        }
    }

    @Test
    void a_message_is_not_acknowledged_by_the_dequeue_that_gets_it() throws Exception {
        try (BrokerQueues queues = nats.queues(node, options, TIMEOUT)) {
            answer = "7";
            assertThat(queues.dequeue("q")).isEqualTo(7);
            answer = "NATS/1.0 404 No Messages";
            assertThat(queues.dequeue("q")).isNull();
            assertThat(published).doesNotContain(ACK);
            queues.acknowledge("q");
            answer = "NATS/1.0 409 Leadership Change";
            assertThatThrownBy(() -> queues.dequeue("q")).isInstanceOf(DefiniteFailure.class);
            assertThat(published).containsOnlyOnce(ACK);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, leader, true",
        "0, 1, 0, leader, false",
        "0, 0, 1, leader, false",
        "0, 0, 0, name, false",
        "1, 0, 0, leader, false"
    })
    void a_queue_is_empty_when_a_leader_has_nothing_waiting_and_nothing_out(
            int undelivered, int waiting, int out, String told, boolean empty) throws Exception {
        answer = """
                {"stream_name": "q", "name": "workers", "created": "2026-01-01T00:00:00Z", "config": {"name": "q"}, "delivered": {}, "ack_floor": {},
                 "state": {"messages": %d, "last_seq": 1},
                 "num_pending": %d, "num_ack_pending": %d, "cluster": {"%s": "n1"}}""".formatted(undelivered, waiting, out, told);
        try (BrokerQueues queues = nats.queues(node, options, TIMEOUT)) {
            assertThat(queues.isEmpty("q")).isEqualTo(empty);
        }
    }

    /** @param deliveries each as {@code stream sequence/consumer sequence/payload} */
    private Collection<Long> readSet(String follower, String deliveries, String... fromLeader) throws Exception {
        firstAnswers.add("""
                {"created": "2026-01-01T00:00:00Z", "config": {"name": "elements"},
                 "state": {"last_seq": 3, "subjects": {"elements.7": 1, "elements.8": 1}},
                 "cluster": {"leader": "n1", "replicas": [{"name": "%s"}]}}""".formatted(follower));
        firstAnswers.add("""
                {"stream_name": "elements", "name": "c", "created": "2026-01-01T00:00:00Z", "config": {}, "delivered": {}, "ack_floor": {}}""");
        firstAnswers.add(BATCH + deliveries);
        firstAnswers.addAll(List.of(fromLeader));
        try (NatsSets set = new NatsSets(new NatsConnection(node, TIMEOUT))) {
            return set.read();
        }
    }

    @Test
    void a_set_has_only_the_messages_that_can_be_delivered_and_keeps_duplicates() throws Exception {
        assertThat(readSet("n2", "1/1/7 3/2/7")).containsExactly(7L, 7L);
    }

    @Test
    void a_set_lacks_a_message_that_the_leader_has_lost() throws Exception {
        assertThat(readSet("n2", "1/1/7 2/2/8 3/3/9")).containsExactly(7L, 8L);
    }

    @Test
    void the_leader_supplies_the_messages_that_a_replica_does_not_have_yet() throws Exception {
        String eight = "{\"message\": {\"seq\": 2, \"data\": \"OA==\", \"time\": \"2026-01-01T00:00:00Z\"}}";
        assertThat(readSet("n2", "1/1/7", eight, error(10037, "no message found")))
                .containsExactly(7L, 8L);
    }

    @ParameterizedTest
    @CsvSource({"n1, 1/1/7 2/2/8 3/3/9, leader did not answer", "n2, 1/1/7 3/3/9, did not arrive"})
    void a_set_is_not_read_without_the_leader_or_with_a_dropped_delivery(
            String follower, String deliveries, String why) {
        assertThatThrownBy(() -> readSet(follower, deliveries))
                .isInstanceOf(DefiniteFailure.class)
                .hasMessageContaining(why);
    }

    @ParameterizedTest
    @ValueSource(ints = {10008, 10071, 10164})
    void an_update_has_not_happened_when_the_key_has_a_later_revision_and_may_have_after_other_errors(int other)
            throws Exception {
        try (NatsRegisters registers = new NatsRegisters(new NatsConnection(node, TIMEOUT), options)) {
            answer = STORED;
            assertThat(registers.writeIf("k", 1, 2)).isTrue();
            answer = error(10071, "wrong last sequence: 4");
            assertThat(registers.writeIf("k", 1, 2)).isFalse();
            answer = error(other, "wrong last sequence: 0");
            assertThatThrownBy(() -> registers.writeIf("k", 1, 2)).isNotInstanceOf(DefiniteFailure.class);
        }
    }

    @Test
    void a_version_that_cannot_sync_always_is_not_said_to() {
        assertThatThrownBy(() -> nats.requireConsistent(options.with("version", "2.9")))
                .hasMessageStartingWith("sync-interval: must be default");
    }
}
