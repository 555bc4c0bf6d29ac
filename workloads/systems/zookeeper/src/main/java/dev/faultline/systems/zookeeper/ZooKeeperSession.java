package dev.faultline.systems.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.clients.keyvalue.KeyValueTransactions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;

/**
 * A session with one server. The driver reconnects only to that server and never retries, so a request in flight when
 * the connection breaks has an unknown outcome. A refused write (no node, bad version, node exists) has gone through
 * the quorum like a successful one, so the refusal is definite.
 */
final class ZooKeeperSession implements KeyValueTransactions.Connection {
    static final int ANY_VERSION = -1;

    /** The driver's default limit for responses is 1 MB, which the names of about 60,000 znodes exceed. */
    private static final int ANSWER_BYTES_MAX = 256 << 20;

    private static final String ROOT = "/";
    private static final Duration SHORTEST = Duration.ofSeconds(4);

    private final Optional<LoopbackRelay> relay;
    private final ZooKeeper client;
    private final Duration timeout;
    private volatile boolean broken;

    /** A znode's data and version. */
    record Content(String text, int version) {
        long value() {
            return Long.parseLong(text);
        }
    }

    /**
     * Opens a session.
     *
     * @param timeout for connecting and for later requests; the session timeout is longer, because the driver
     *     disconnects from a server that is silent for two thirds of it
     */
    ZooKeeperSession(ZooKeeperEndpoint endpoint, Duration timeout) throws Exception {
        this.timeout = timeout;
        this.relay = endpoint.relay(timeout);
        CountDownLatch connected = new CountDownLatch(1);
        int session = Math.toIntExact(outlasting(timeout).toMillis());
        Watcher watcher = event -> {
            if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
            }
        };
        this.client = new ZooKeeper(
                relay.map(LoopbackRelay::endpoint).orElse(endpoint.address()), session, watcher, settings());
        boolean open = false;
        try {
            open = connected.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            if (!open) {
                close();
            }
        }
        if (!open) {
            throw new IOException("no session within " + timeout.toMillis() + " ms"
                    + relay.map(LoopbackRelay::lastFailure).orElse(""));
        }
    }

    /** How long a session has to be for operations with that timeout. */
    static Duration outlasting(Duration timeout) {
        return Duration.ofMillis(Math.max(SHORTEST.toMillis(), 2 * timeout.toMillis()));
    }

    static ZKClientConfig settings() {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty(ZKConfig.JUTE_MAXBUFFER, Integer.toString(ANSWER_BYTES_MAX));
        return settings;
    }

    ZooKeeper driver() {
        return client;
    }

    /** Makes the server catch up with its presumed leader, which does not confirm its leadership with a quorum. */
    CompletableFuture<Boolean> sync() {
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        client.sync(ROOT, (rc, of, context) -> settle(reply, rc, of, true), null);
        return reply;
    }

    /** Reads a znode from the server's possibly stale state; empty if it does not exist. */
    CompletableFuture<Optional<Content>> get(String path) {
        CompletableFuture<Optional<Content>> reply = new CompletableFuture<>();
        client.getData(
                path,
                false,
                (rc, of, context, data, stat) -> {
                    if (rc == Code.OK.intValue()) {
                        reply.complete(Optional.of(new Content(new String(data, UTF_8), stat.getVersion())));
                    } else {
                        settle(reply, rc, of, Optional.empty(), Code.NONODE);
                    }
                },
                null);
        return reply;
    }

    /** Lists the root's children from the server's possibly stale state. */
    CompletableFuture<List<String>> names() {
        CompletableFuture<List<String>> reply = new CompletableFuture<>();
        client.getChildren(ROOT, false, (rc, of, context, names) -> settle(reply, rc, of, names), null);
        return reply;
    }

    /**
     * Makes later reads reflect all earlier commits, by writing. The server acknowledges a write once a quorum has it
     * and the server has applied it, together with everything committed before.
     */
    CompletableFuture<Boolean> catchUp() {
        // The root always exists, and no client uses its data.
        return set(ROOT, "", ANY_VERSION);
    }

    /** Writes a znode, and completes with false if it is missing or has another version. */
    CompletableFuture<Boolean> set(String path, String text, int version) {
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        client.setData(
                path,
                text.getBytes(UTF_8),
                version,
                (rc, of, context, stat) ->
                        settle(reply, rc, of, rc == Code.OK.intValue(), Code.NONODE, Code.BADVERSION),
                null);
        return reply;
    }

    /** Creates a znode, and completes with false if it already exists. */
    CompletableFuture<Boolean> create(String path, String text) {
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        client.create(
                path,
                text.getBytes(UTF_8),
                ZooDefs.Ids.OPEN_ACL_UNSAFE,
                CreateMode.PERSISTENT,
                (rc, of, context, name) -> settle(reply, rc, of, rc == Code.OK.intValue(), Code.NODEEXISTS),
                null);
        return reply;
    }

    /**
     * Runs the operations atomically. They go through the quorum even if they are only checks.
     *
     * @return whether every operation's condition on existence or version held
     */
    CompletableFuture<Boolean> doAll(List<Op> operations) {
        CompletableFuture<Boolean> reply = new CompletableFuture<>();
        client.multi(
                operations,
                (rc, of, context, results) ->
                        settle(reply, rc, of, rc == Code.OK.intValue(), Code.NONODE, Code.NODEEXISTS, Code.BADVERSION),
                null);
        return reply;
    }

    /** Any code but OK and the {@code expected} ones is a failure. */
    private static <T> void settle(CompletableFuture<T> reply, int rc, String path, T answer, Code... expected) {
        Code code = Code.get(rc);
        if (code == Code.OK || List.of(expected).contains(code)) {
            reply.complete(answer);
        } else {
            reply.completeExceptionally(KeeperException.create(code, path));
        }
    }

    /** Returns the result, or throws the cause of the call's failure. */
    <T> T await(CompletableFuture<T> reply) throws Exception {
        try {
            return reply.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof KeeperException.ConnectionLossException) {
                broken = true;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new TimeoutException("no answer within " + timeout.toMillis() + " ms");
        }
    }

    /**
     * The driver reconnects unless the session has expired. But a broken connection counts as lost too, because the
     * driver reports it before it has failed all pending requests, and may fail the next request with them.
     */
    @Override
    public boolean isLost() {
        return broken || !client.getState().isAlive();
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            relay.ifPresent(LoopbackRelay::close);
        }
    }
}
