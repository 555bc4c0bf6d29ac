package dev.faultline.harness.relay;

import dev.faultline.harness.relay.MessageContent.Field;
import dev.faultline.harness.relay.PostgresPipeline.Call;
import dev.faultline.harness.tls.certificate.StartTlsPreamble;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** PostgreSQL's protocol 3. A call is a simple query, or a statement of a {@link PostgresPipeline}. */
final class PostgresDecoder implements ProtocolDecoder {
    /** A StartupMessage, or a request for encryption or cancellation. */
    static final Pattern START = Pattern.compile("(?s)\0\0..(?:\0\3\0.[a-zA-Z_]{4}|\4\\xd2\\x16[./0])");

    private static final String SSL_REQUEST = "\4\322\26/";
    private static final Pattern ROW_COUNT = Pattern.compile(".* (\\d+)\0");

    private final DecodedConnection connection;
    private final Map<String, SqlStatements> statements = ProtocolDecoder.boundedMap();
    private final Map<String, SqlStatements> portals = ProtocolDecoder.boundedMap();
    private final Queue<Call> unanswered = new LinkedBlockingQueue<>(DecodedConnection.REMEMBERED_MAX);
    private final SqlTransaction transaction;
    private volatile boolean started;
    private PostgresPipeline pipeline;
    private boolean extended;
    private boolean syncWasIgnored;

    /** Blank until a statement of the reply has failed or has counted its rows. */
    private String result = "";

    private List<Field> rows = new ArrayList<>();

    /** How many statements of the pipeline the server has completed. */
    private long completed;

    /** Whether an error has been reported, after which the server skips the rest of the pipeline. */
    private boolean skipping;

    PostgresDecoder(DecodedConnection connection) {
        this.connection = connection;
        transaction = new SqlTransaction(connection.trapped().inMigration());
        pipeline = new PostgresPipeline(connection, transaction, unanswered);
    }

    @Override
    public void readRequest(ForwardingReader in) throws IOException {
        if (!started) {
            String request = in.text(in.number(4) - 4L);
            started = request.startsWith("\0\3");
            if (started) {
                endPipeline(SqlStatements.NONE, false);
            } else if (request.equals(SSL_REQUEST) && connection.tls().declines()) {
                in.answer('N');
            }
            return;
        }
        int type = in.read();
        String[] fields = in.text(in.number(4) - 4L).split("\0", 3);
        switch (type) {
            case 'P' ->
                statements.put(
                        fields[0], SqlStatementNames.POSTGRES.of(fields[1]).cutOffIf(fields.length < 3));
            case 'B' -> portals.put(fields[0], statements.getOrDefault(fields[1], SqlStatements.unknown("EXECUTE")));
            case 'E' -> pipeline.execute(portals.getOrDefault(fields[0], SqlStatements.unknown("FETCH")));
            case 'H' -> pipeline.flush();
            case 'Q' -> endPipeline(SqlStatementNames.POSTGRES.of(fields[0]).cutOffIf(fields.length < 2), false);
            case 'F' -> endPipeline(SqlStatements.unknown("CALL"), false);
            case 'S' -> endPipeline(SqlStatements.NONE, true);
            // The server ignores a Sync during COPY, so the one after the data gets the reply that is still due.
            case 'c', 'f' -> syncWasIgnored = extended;
            default -> {}
        }
        if (type != 'P' && type != 'B' && type != 'D') { // These precede the Execute of their statement.
            in.forgetRecent();
        }
    }

    private void endPipeline(SqlStatements query, boolean bySync) throws IOException {
        if (!syncWasIgnored) {
            pipeline.end(query);
        }
        pipeline = new PostgresPipeline(connection, transaction, unanswered);
        extended = bySync;
        syncWasIgnored = false;
    }

    @Override
    public void readReply(ForwardingReader in) throws IOException {
        int type = in.read();
        if (!started) {
            if (type == 'S') {
                connection.tls().expectAfter(StartTlsPreamble.POSTGRES);
            } else if (type != 'N') { // The server has agreed to encrypt with GSSAPI.
                connection.stopDecoding();
            }
            return;
        }
        String body = in.text(in.number(4) - 4L);
        switch (type) {
            case 'D' -> {
                result = CallMessage.OK;
                addRow(body);
            }
            case 'C' -> {
                Matcher count = ROW_COUNT.matcher(body);
                if (count.matches() && !result.equals(CallMessage.OK)) {
                    result = count.group(1).equals("0") ? CallMessage.EMPTY : CallMessage.OK;
                }
                completeStatement();
            }
            case 'I', 's' ->
                completeStatement(); // The statement was empty, or has returned as many rows as were asked for.
            case 'E' -> {
                result = CallMessage.ERROR;
                skipping = skipping || answerBeforeSync(Long.MAX_VALUE);
            }
            case 'A' -> { // The sender's process ID comes before the channel.
                String channel = CallName.withoutIds(body.substring(4, body.indexOf(0, 4)));
                connection.received(
                        CallName.of("notification", channel),
                        CallMessage.OK,
                        List.of(Field.of(body.substring(4).replace('\0', ' '))));
            }
            case 'W' -> connection.stopDecoding(); // A replication stream begins.
            case 'Z' -> {
                connection.tls().noteLogin();
                long position = answerLast().position();
                transaction.correct(position, !body.equals("I"), true);
                if (body.equals("E")) {
                    transaction.markFailed(position);
                }
                connection.setInTransaction(!body.equals("I"));
                in.forgetRecent();
            }
            default -> {}
        }
    }

    /** The end of a long row is missing. */
    private void addRow(String row) {
        ByteBuffer in = ByteBuffer.wrap(row.getBytes(StandardCharsets.ISO_8859_1));
        int columns = in.getChar();
        for (int i = 0;
                i < columns && in.remaining() >= Integer.BYTES && rows.size() < MessageContent.FIELDS_MAX;
                i++) {
            int length = Math.min(in.getInt(), in.remaining());
            int start = in.position();
            in.position(start + Math.max(0, length));
            rows.add(length < 0 ? Field.ofNull("" + i) : new Field("" + i, row.substring(start, in.position())));
        }
    }

    private void completeStatement() throws IOException {
        completed++;
        answerBeforeSync(completed);
    }

    /** Reports the reply to the oldest call if it has no later statement than this one, and returns whether it did. */
    private boolean answerBeforeSync(long statement) throws IOException {
        Call call = unanswered.peek();
        if (call == null || call.last() || call.statements() > statement) {
            return false;
        }
        answer(unanswered.remove().name());
        connection.setInTransaction(true); // A pipeline is a transaction even without BEGIN.
        return true;
    }

    /** The last call is answered only by ReadyForQuery, because an implicit commit comes before that, and may fail. */
    private Call answerLast() throws IOException {
        Call call = unanswered.remove();
        while (!call.last()) {
            call = unanswered.remove();
        }
        answer(skipping ? CallName.NONE : call.name());
        completed = 0;
        skipping = false;
        return call;
    }

    private void answer(CallName call) throws IOException {
        connection.received(call, result.isEmpty() ? CallMessage.OK : result, rows);
        result = "";
        rows = new ArrayList<>();
    }
}
