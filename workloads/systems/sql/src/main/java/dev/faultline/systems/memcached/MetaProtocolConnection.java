package dev.faultline.systems.memcached;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.faultline.harness.cluster.Node;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection to one server, using the meta commands of Memcached's protocol.txt. It never reconnects, because a
 * restarted server resets its token counter and could mistake an old lease for one of its own.
 */
final class MetaProtocolConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetaProtocolConnection.class);

    /** How long the lease of a crashed client keeps others from filling its key. */
    private static final int LEASE_SECONDS = 5;

    private final Node node;
    private final Socket socket = new Socket();
    private final BufferedReader in;

    /**
     * The result of a cache lookup.
     *
     * @param text empty for a miss
     * @param lease the token with which only this client may fill the key
     */
    record Item(String text, @Nullable String lease) {}

    /** Connects and sends a no-op, because a proxy accepts connections even for a dead server. */
    MetaProtocolConnection(Node node, Duration timeout) throws IOException {
        this.node = node;
        int millis = (int) Math.max(1, timeout.toMillis());
        try {
            socket.connect(node.fromHere(Memcached.PORT), millis);
            socket.setSoTimeout(millis);
            socket.setTcpNoDelay(true);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            call("mn", "MN");
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    Node node() {
        return node;
    }

    /**
     * @param lease whether a miss creates an empty item; the client that created it gets the flag W, and the item's
     *     compare-and-swap token is its lease
     */
    Item get(String key, boolean lease) throws IOException {
        List<String> reply = call("mg " + key + " v" + (lease ? " c N" + LEASE_SECONDS : ""), "VA", "EN");
        if (reply.get(0).equals("EN")) {
            return new Item("", null);
        }
        String text = line();
        return new Item(text, reply.contains("W") ? reply.get(2).substring(1) : null);
    }

    /** Stores the value, unless there is a lease and its item has been deleted (NF) or replaced (EX). */
    void set(String key, String text, long ttlSeconds, @Nullable String lease) throws IOException {
        String flags = " T" + ttlSeconds + (lease == null ? "" : " C" + lease);
        call("ms " + key + " " + text.length() + flags + "\r\n" + text, "HD", "NF", "EX");
    }

    void delete(String key) throws IOException {
        call("md " + key, "HD", "NF");
    }

    private List<String> call(String request, String... expected) throws IOException {
        socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
        String reply = line();
        List<String> words = List.of(reply.split(" ", -1));
        if (!List.of(expected).contains(words.get(0))) {
            throw new IOException(node + " answered " + reply);
        }
        return words;
    }

    /** Reads a complete line, because a truncated number would be a wrong value. */
    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0) {
                throw new EOFException(node + " has closed the connection");
            }
            line.append((char) c);
        }
        return line.toString().stripTrailing();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.warn("the connection to {} did not close", node, e);
        }
    }
}
