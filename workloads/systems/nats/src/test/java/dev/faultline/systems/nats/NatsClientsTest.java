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
                    if (words[2].startsWith(inbox[1].replace("*", ""))) {
                        out.write(reply(words[2] + " " + inbox[2]).getBytes(UTF_8));
                    }
                }
            }
        }
        socket.close();
    }

    private String reply(String to) {
        String text = firstAnswers.isEmpty() ? answer : firstAnswers.remove();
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

    @Test
    void a_set_is_read_only_from_the_leader_and_has_each_element_once() throws Exception {
        String page = """
                {"total": 2, "limit": 1, "offset": %d, "created": "2026-01-01T00:00:00Z", "config": {"name": "elements"},
                 "state": {"subjects": {"elements.7": 1}}, "cluster": {"leader": "n1", "replicas": [{"name": "%s"}]}}""";
        try (NatsSets set = new NatsSets(new NatsConnection(node, TIMEOUT))) {
            answer = page.formatted(1, "n1");
            assertThatThrownBy(set::read).isInstanceOf(DefiniteFailure.class);
            firstAnswers.add(page.formatted(0, "n2"));
            answer = page.formatted(1, "n2");
            assertThat(set.read()).containsExactly(7L);
            assertThat(published).as("the second read has two pages").hasSize(3);
        }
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
