package dev.faultline.harness.relay;

import dev.faultline.harness.relay.MessageContent.Field;
import dev.faultline.harness.relay.tls.RelaySocket;
import dev.faultline.harness.relay.tls.RelayedTls;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One relayed connection. It recognizes the protocol by the first bytes, and shows the decoder's messages to the observer. */
final class DecodedConnection {
    static final int REMEMBERED_MAX = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(DecodedConnection.class);
    private static final int NAME_MAX = 80;
    private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]");

    /**
     * What the connections to one port of the relay have in common.
     *
     * @param observer sees each message before it is forwarded, and may hold it
     */
    record Shared(
            CallLink link,
            TrappedCalls trapped,
            RelayedTls tls,
            Clock clock,
            Predicate<HeldMessage> observer,
            MongoTransactions transactions) {}

    private final Shared shared;
    private final int number;
    private final ForwardingReader requests;
    private final ForwardingReader replies;
    private final RelayedSockets sockets;
    private final ConnectionTls tls;
    private final UnknownProtocolDecoder fallback;
    private @Nullable ProtocolDecoder decoder;
    private volatile boolean inTransaction;

    /** Whether a message that was not background traffic has passed since the connection was last outside a transaction. */
    private volatile boolean working;

    /** @param number see {@link CallMessage#connection} */
    DecodedConnection(Shared shared, int number, RelayedSockets sockets) throws IOException {
        this.shared = shared;
        this.number = number;
        this.requests = reader(sockets.caller(), sockets.callee());
        this.replies = reader(sockets.callee(), sockets.caller());
        this.sockets = sockets;
        this.tls = new ConnectionTls(shared.tls, sockets);
        this.fallback = new UnknownProtocolDecoder(this, shared.clock);
    }

    private static ForwardingReader reader(RelaySocket from, RelaySocket to) throws IOException {
        to.setTcpNoDelay(true);
        return new ForwardingReader(from, to);
    }

    /** Forwards one direction until it ends or a message is dropped, and then closes the connection. */
    void forward(boolean toCaller) {
        ForwardingReader in = toCaller ? replies : requests;
        try {
            while (true) {
                in.peek();
                try {
                    if (!toCaller && tls.isExpected()) {
                        beginTls();
                        continue;
                    }
                    if (toCaller) {
                        decoder(in).readReply(in);
                    } else {
                        decoder(in).readRequest(in);
                    }
                } catch (ProtocolException | RuntimeException | LinkageError e) {
                    // The user's build may have chosen another docker-java. The exception's message may quote the data.
                    LOG.info(
                            "{}: decoding ends after a {}",
                            shared.link,
                            e.getClass().getSimpleName());
                    stopDecoding();
                }
            }
        } catch (IOException e) {
            LOG.trace("{}: a connection has ended", shared.link, e);
        } finally {
            tls.end();
            sockets.close();
        }
    }

    /** A trap that counts messages was found in encrypted ones, so they must stay as they are. */
    private void beginTls() throws IOException {
        if (!tls.begin(requests, shared.trapped.hasPosition())) {
            stopDecoding();
        }
    }

    ConnectionTls tls() {
        return tls;
    }

    private synchronized ProtocolDecoder decoder(ForwardingReader in) throws IOException {
        if (decoder == null) {
            tls.expectNone();
            decoder = recognize(in.preview(), in.equals(replies));
        }
        return decoder;
    }

    private ProtocolDecoder recognize(String start, boolean fromCallee) {
        Predicate<Pattern> is = pattern -> pattern.matcher(start).lookingAt();
        boolean byPosition = shared.trapped.hasPosition();
        if (!byPosition && is.test(MongoDecoder.START)) {
            return new MongoDecoder(this, shared.transactions);
        } else if (!byPosition && is.test(fromCallee ? Http2Decoder.SERVER_START : Http2Decoder.CLIENT_START)) {
            return new Http2Decoder(this);
        } else if (is.test(PostgresDecoder.START)) {
            return new PostgresDecoder(this);
        } else if (is.test(MySqlDecoder.START)) {
            return new MySqlDecoder(this);
        } else if (is.test(RedisDecoder.START)) {
            return new RedisDecoder(this);
        } else if (is.test(HttpDecoder.START)) {
            return new HttpDecoder(this);
        } else if (is.test(AmqpDecoder.START)) {
            return new AmqpDecoder(this);
        }
        return is.test(KafkaDecoder.START) ? new KafkaDecoder(this) : fallback;
    }

    /** The rest of the connection is encrypted, compressed or in another protocol. */
    void stopDecoding() {
        switchTo(fallback);
    }

    /** The next message of each direction goes to this decoder. */
    synchronized void switchTo(ProtocolDecoder next) {
        decoder = next;
    }

    TrappedCalls trapped() {
        return shared.trapped;
    }

    /** Notes the server's state after a reply. Otherwise the commits of an idle poller would make every commit look like background traffic. */
    void setInTransaction(boolean open) {
        inTransaction = open;
        working = working && open;
    }

    /** Reports a request, and returns the name for its reply. Like each report, it waits until the message may pass. */
    CallName sent(CallName call) throws IOException {
        return call.answeringWork(!report(call, "", List.of(), 0));
    }

    /** Reports a reply, or a message that the server has pushed. */
    void received(CallName call, String result) throws IOException {
        report(call, result, List.of(), 0);
    }

    void received(CallName call, String result, List<Field> fields) throws IOException {
        report(call, result, fields, 0);
    }

    /** Reports one message that answers several requests, and so can be held for any of them. */
    void receivedForAll(List<CallName> calls, String result) throws IOException {
        MessageContent content = takeContent(result, List.of(), false);
        for (CallName call : calls) {
            observe(call, result, content, 0);
        }
        replies.release();
    }

    /** Returns whether the message was background traffic. */
    boolean report(CallName call, String result, List<Field> fields, int bytes) throws IOException {
        if (call.isNone()) {
            return false;
        }
        HeldMessage held = observe(call, result, takeContent(result, fields, false), bytes);
        source(result).release();
        return held.isBackground();
    }

    /** Reports a part of a {@link CallInParts}. If it is background traffic, it can still be held with the next one. */
    HeldMessage reportPart(CallName call, String result, List<Field> fields, boolean compressed) throws IOException {
        HeldMessage held = observe(call, result, takeContent(result, fields, compressed), 0);
        if (!held.isBackground()) {
            source(result).release();
        }
        return held;
    }

    MessageContent takeContent(String result, List<Field> fields, boolean compressed) {
        return new MessageContent(source(result).takeRecent(), fields, compressed);
    }

    private ForwardingReader source(String result) {
        return result.isEmpty() ? requests : replies;
    }

    private static String printable(String text) {
        String name = UNPRINTABLE.matcher(CallName.masked(text)).replaceAll("?");
        return name.substring(0, Math.min(name.length(), NAME_MAX)).strip();
    }

    private HeldMessage observe(CallName call, String result, MessageContent content, int bytes) throws IOException {
        CallMessage message = new CallMessage(
                shared.link,
                printable(call.text()),
                call.commands(),
                call.variant(),
                call.durability(),
                result,
                bytes,
                call.footprint(),
                number,
                shared.trapped.inMigration()
                        ? call.permanent().stream()
                                .map(DecodedConnection::printable)
                                .toList()
                        : List.of());
        HeldMessage held = new HeldMessage(message, content, call.answersWork() || (inTransaction && working), sockets);
        if (shared.observer.test(held)) {
            held.awaitDelivery(source(result));
        }
        if (!held.isBackground()) {
            working = true;
        } else if (held.isPartOfWork()) { // The transaction has stayed open while the system is idle.
            working = false;
        }
        return held;
    }
}
