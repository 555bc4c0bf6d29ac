package dev.faultline.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.faultline.clients.HeardNews;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.LeaderElections;
import dev.faultline.harness.client.LeaderElections.Standing;
import dev.faultline.harness.client.Locks;
import dev.faultline.harness.client.Queues;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Against a real server in this JVM, since recipes rest on its sessions and watches. */
@Timeout(60)
class CuratorRecipesTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofSeconds(2);

    /** What happens once, just before the server takes a request of that type. */
    private final Map<Integer, Interference> before = new ConcurrentHashMap<>();

    private ServerCnxnFactory door;
    private ZooKeeperEndpoint endpoint;

    private interface Interference {
        void with(Request request) throws Exception;
    }

    @BeforeEach
    void start(@TempDir Path data) throws Exception {
        ZooKeeperServer server = new ZooKeeperServer(data.toFile(), data.toFile(), 100) {
            @Override
            public void submitRequest(Request request) {
                try {
                    Objects.requireNonNullElse(before.remove(request.type), any -> {})
                            .with(request);
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
                super.submitRequest(request);
            }
        };
        server.setMaxSessionTimeout((int) LONG.toMillis());
        door = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 0);
        door.startup(server);
        endpoint = ZooKeeperEndpoint.plain("127.0.0.1:" + door.getLocalPort());
    }

    @AfterEach
    void stop() {
        door.shutdown();
    }

    @Test
    void a_holder_that_stalls_loses_its_lock_and_only_a_fenced_write_is_refused() throws Exception {
        try (Locks stalled = new CuratorLocks(endpoint, LONG);
                Locks next = new CuratorLocks(endpoint, LONG)) {
            assertThat(next.acquire("a", LONG)).isNotNull();
            assertThat(stalled.acquire("a", SHORT)).isNull();
            assertThat(next.release("a")).isTrue();
            long older = stalled.acquire("a", SHORT);
            assertThat(stalled.renew("a")).isTrue();
            long newer = await().pollInSameThread().until(() -> next.acquire("a", LONG), Objects::nonNull);
            assertThat(next.write("a", newer, 1, true)).isTrue();
            assertThat(stalled.write("a", older, 2, true)).isFalse();
            assertThat(stalled.write("a", older, 3, false)).isTrue();
            assertThat(next.read("a")).isEqualTo(new Locks.Written(older, 3));
        }
    }

    @Test
    void a_fenced_write_that_a_newer_one_overtakes_is_refused() throws Exception {
        try (Locks older = new CuratorLocks(endpoint, LONG);
                Locks newer = new CuratorLocks(endpoint, LONG)) {
            older.write("a", 1, 1, true);
            before.put(OpCode.setData, request -> newer.write("a", 2, 2, true));
            assertThat(older.write("a", 1, 3, true)).isFalse();
        }
    }

    @Test
    void the_next_in_line_is_told_that_a_silent_leader_is_gone_and_that_it_leads() throws Exception {
        try (LeaderElections silent = new CuratorElections(endpoint, LONG);
                LeaderElections next = new CuratorElections(endpoint, LONG)) {
            long old = silent.join(SHORT, new HeardNews());
            await().until(silent::heartbeat, new Standing(old, 0L, List.of(old))::equals);
            HeardNews news = new HeardNews();
            long number = next.join(LONG, news);
            assertThat(next.heartbeat()).isEqualTo(new Standing(number, null, List.of(old, number)));
            await().until(next::heartbeat, new Standing(number, 1L, List.of(number))::equals);
            next.announce(1);
            await().untilAsserted(
                            () -> assertThat(news.all).containsExactly("gone " + old, "elected 1", "announced 1"));
            await().ignoreExceptions().until(() -> silent.heartbeat() == null);
        }
    }

    @Test
    void the_bare_recipe_calls_a_queue_empty_that_never_was() throws Exception {
        assertThat(dequeueOvertaken(ReadMode.SYNC)).isNull();
    }

    @Test
    void through_the_quorum_it_looks_again() throws Exception {
        assertThat(dequeueOvertaken(ReadMode.QUORUM)).isEqualTo(2);
    }

    private @Nullable Long dequeueOvertaken(ReadMode reads) throws Exception {
        try (Queues slow = new CuratorQueues(endpoint, reads, LONG);
                Queues quick = new CuratorQueues(endpoint, reads, LONG)) {
            quick.enqueue("q", 1);
            before.put(OpCode.delete, request -> {
                quick.enqueue("q", 2);
                quick.dequeue("q");
            });
            return slow.dequeue("q");
        }
    }

    @Test
    void a_dequeue_whose_connection_breaks_is_unknown_and_not_tried_again() throws Exception {
        try (Queues queues = new CuratorQueues(endpoint, ReadMode.QUORUM, LONG)) {
            queues.enqueue("q", 1);
            before.put(OpCode.delete, request -> request.cnxn.close(ServerCnxn.DisconnectReason.UNKNOWN));
            assertThatThrownBy(() -> queues.dequeue("q")).isInstanceOf(KeeperException.ConnectionLossException.class);
        }
    }

    @Test
    void a_dequeue_that_only_made_sure_of_an_empty_queue_has_taken_nothing() throws Exception {
        try (Queues queues = new CuratorQueues(endpoint, ReadMode.QUORUM, LONG)) {
            before.put(OpCode.setData, request -> request.cnxn.close(ServerCnxn.DisconnectReason.UNKNOWN));
            assertThatThrownBy(() -> queues.dequeue("q")).isInstanceOf(DefiniteFailure.class);
        }
    }
}
