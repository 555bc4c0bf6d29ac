package dev.faultline.harness.relay;

import dev.faultline.harness.relay.MessageContent.Field;
import dev.faultline.harness.tls.certificate.StartTlsPreamble;
import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;

/** The classic protocol of MySQL and MariaDB. A reply is recognized by its OK packet, its error or its first row. */
final class MySqlDecoder implements ProtocolDecoder {
    /** The server's greeting, with protocol 10 and a version. */
    static final Pattern START = Pattern.compile("(?s).\0\0\0\n\\d");

    /** The capabilities CLIENT_COMPRESS and CLIENT_ZSTD_COMPRESSION_ALGORITHM. */
    private static final int COMPRESSED = 1 << 5 | 1 << 26;

    private static final int CLIENT_SSL = 1 << 11;

    /** From the end of the greeting's version to the capabilities' second byte: a zero, an ID, a nonce, a zero, and their first byte. */
    private static final int TO_SSL_CAPABILITY = 15;

    private static final int QUERY = 0x03;
    private static final int PREPARE = 0x16;
    private static final int EXECUTE = 0x17;
    private static final int FETCH = 0x1c;
    private static final int BINLOG_DUMP = 0x12;
    private static final int BINLOG_DUMP_GTID = 0x1e;
    private static final int BULK_EXECUTE = 0xfa;

    /** COM_QUIT, COM_STMT_SEND_LONG_DATA and COM_STMT_CLOSE. */
    private static final Set<Integer> UNANSWERED = Set.of(0x01, 0x18, 0x19);

    /** MariaDB executes the statement that it has just prepared under this ID. */
    private static final int LATEST_STATEMENT = -1;

    private static final int LOCAL_FILE = 0xfb;
    private static final int NULL = 0xfb;
    private static final int END_OF_ROWS = 0xfe;
    private static final int ERROR = 0xff;
    private static final int SIZE_MAX = 0xffffff;
    private static final int FIRST_STRING_TYPE = 0xf5;

    // The server's status flags.
    private static final int IN_TRANSACTION = 0x1;
    private static final int AUTOCOMMIT = 0x2;
    private static final int MORE_RESULTS = 0x8;
    private static final int CURSOR_EXISTS = 0x40;
    private static final int NO_BACKSLASH_ESCAPES = 0x200;

    /** @param sequence its number within a command and its reply, which wraps around after 255 */
    private record Packet(int sequence, String body) {
        static Packet read(ForwardingReader in) throws IOException {
            int header = in.littleEndian();
            if ((header & SIZE_MAX) == SIZE_MAX) {
                throw new ProtocolException("a packet is split, which shifts the numbers");
            }
            return new Packet(header >>> 24, in.text(header & SIZE_MAX));
        }

        boolean isColumn() {
            return body.startsWith("\3def");
        }

        int type() {
            return body.isEmpty() ? -1 : body.charAt(0);
        }

        boolean isLast() {
            return type() == END_OF_ROWS || type() == ERROR;
        }

        /** A binary row has a bit for each null, and then its values, which only their types could separate. */
        List<Field> row(int columns, boolean binary) {
            if (binary) {
                int values = Math.min(body.length(), 1 + (columns + 9) / Byte.SIZE);
                return List.of(new Field(body.substring(0, values), body.substring(values)));
            }
            List<Field> row = new ArrayList<>();
            ByteBuffer in = fields().position(0);
            // The end of a long row is missing, which may include a part of a length.
            int end = body.length() - (body.length() < ForwardingReader.TEXT_MAX ? 0 : Long.BYTES);
            while (in.position() < end) {
                boolean isNull = body.charAt(in.position()) == NULL;
                long length = number(in);
                int start = in.position();
                in.position(start + (isNull ? 0 : (int) Math.min(length, in.remaining())));
                String column = Integer.toString(row.size());
                row.add(isNull ? Field.ofNull(column) : new Field(column, body.substring(start, in.position())));
            }
            return row;
        }

        /** What follows the type. */
        ByteBuffer fields() {
            return ByteBuffer.wrap(body.getBytes(StandardCharsets.ISO_8859_1))
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .position(1);
        }
    }

    /** @param position that of the transaction after it */
    private record Command(int type, SqlStatements statements, CallName call, long position) {}

    private final DecodedConnection connection;
    private final Map<Integer, SqlStatements> statements = ProtocolDecoder.boundedMap();
    private final Queue<Command> commands = new LinkedBlockingQueue<>(DecodedConnection.REMEMBERED_MAX);
    private final SqlTransaction transaction;
    private int latestSequence = -1;

    /** That of the latest OK packet. */
    private volatile int status = AUTOCOMMIT;

    MySqlDecoder(DecodedConnection connection) {
        this.connection = connection;
        transaction = new SqlTransaction(connection.trapped().inMigration());
    }

    @Override
    public void readRequest(ForwardingReader in) throws IOException {
        Packet packet = Packet.read(in);
        boolean command = packet.sequence == 0 && latestSequence != 0xff;
        if (latestSequence < 0 && (packet.fields().getInt(0) & COMPRESSED) != 0) {
            connection.stopDecoding();
        } else if (latestSequence < 0 && (packet.fields().getInt(0) & CLIENT_SSL) != 0) {
            connection.tls().expectAfter(StartTlsPreamble.MYSQL);
        }
        latestSequence = packet.sequence;
        if (!command || UNANSWERED.contains(packet.type())) {
            return;
        }
        SqlStatements sql = switch (packet.type()) {
            case QUERY, PREPARE ->
                ((status & NO_BACKSLASH_ESCAPES) == 0
                                ? SqlStatementNames.MYSQL
                                : SqlStatementNames.MYSQL_WITHOUT_ESCAPES)
                        .of(statement(packet))
                        .cutOffIf(packet.body.length() == ForwardingReader.TEXT_MAX);
            case EXECUTE, BULK_EXECUTE ->
                statements.getOrDefault(packet.fields().getInt(), SqlStatements.unknown("EXECUTE"));
            case BINLOG_DUMP, BINLOG_DUMP_GTID -> throw new ProtocolException("a replication stream begins");
            default -> SqlStatements.NONE;
        };
        if (packet.type() == PREPARE) {
            statements.put(LATEST_STATEMENT, sql);
        }
        CallName name = packet.type() == PREPARE ? CallName.NONE : transaction.execute(sql);
        commands.add(new Command(packet.type(), sql, connection.sent(name), transaction.position()));
        in.forgetRecent();
    }

    /** Query attributes, such as the ID of a trace, may come before the text. Their number is followed by a 1. */
    private static String statement(Packet query) throws ProtocolException {
        ByteBuffer fields = query.fields();
        if (query.body.startsWith("\1", 2)) {
            int count = fields.get();
            fields.get();
            int values = count;
            for (int i = 0; i < count; i += 8) {
                values -= Integer.bitCount(fields.get() & 0xff); // These are null.
            }
            fields.position(fields.position() + Math.min(count, 1));
            for (int i = 0; i < count + values; i++) { // Each type with its name, and then the values.
                if (i < count && (fields.getShort() & 0xff) < FIRST_STRING_TYPE) {
                    throw new ProtocolException("an attribute is no string");
                }
                int length = (int) number(fields);
                fields.position(fields.position() + length);
            }
        }
        return query.body.substring(fields.position());
    }

    /** Reads a length-encoded integer. */
    private static long number(ByteBuffer fields) {
        int first = fields.get() & 0xff;
        return switch (first) {
            case 0xfc -> fields.getChar();
            case 0xfd -> fields.getChar() | ((fields.get() & 0xff) << 16);
            case 0xfe -> fields.getLong();
            default -> first;
        };
    }

    @Override
    public void readReply(ForwardingReader in) throws IOException {
        boolean greeting = in.position() == 0;
        Packet packet = Packet.read(in);
        if (greeting && connection.tls().declines()) {
            in.clearBits((long) Integer.BYTES + packet.body.indexOf(0) + TO_SSL_CAPABILITY, CLIENT_SSL >> Byte.SIZE);
        } else if (packet.type() == 0) {
            connection.tls().noteLogin();
        }
        boolean first = packet.sequence == 1 && !packet.isColumn();
        Command command = first ? commands.poll() : null;
        if (command == null) {
            return;
        }
        if (packet.type() == ERROR) {
            transaction.doubt();
            connection.received(command.call, CallMessage.ERROR);
        } else if (command.type == PREPARE) {
            statements.put(packet.fields().getInt(), command.statements);
            connection.received(command.call, CallMessage.OK);
        } else if (packet.type() == 0 && command.type != FETCH) { // A cursor's row begins like an OK packet.
            ByteBuffer fields = packet.fields();
            boolean empty = number(fields) == 0 && countsRows(command.statements);
            number(fields); // The latest generated ID.
            status = fields.getChar();
            correct(command, status);
            connection.received(command.call, empty ? CallMessage.EMPTY : CallMessage.OK);
            connection.setInTransaction((status & IN_TRANSACTION) != 0);
            return;
        } else if (packet.type() != LOCAL_FILE
                && (command.type == QUERY || !command.statements.name().isNone())) {
            readRows(in, command);
        } else {
            connection.received(command.call, CallMessage.OK);
        }
        connection.setInTransaction((status & (IN_TRANSACTION | AUTOCOMMIT)) != AUTOCOMMIT);
    }

    /** Other statements have an effect although they report no rows. */
    private boolean countsRows(SqlStatements query) {
        return !query.name().text().matches("BEGIN|COMMIT|ROLLBACK")
                && !(connection.trapped().inMigration() && query.hasDefinition());
    }

    /** Of several results, only the first is read, and its status is not the final one. */
    private void correct(Command command, int flags) {
        if ((flags & MORE_RESULTS) == 0) {
            transaction.correct(command.position, (flags & IN_TRANSACTION) != 0, (flags & AUTOCOMMIT) != 0);
        }
    }

    private void readRows(ForwardingReader in, Command command) throws IOException {
        int columns = 0;
        Packet packet = Packet.read(in);
        for (; packet.isColumn(); packet = Packet.read(in)) {
            columns++;
        }
        // Without CLIENT_DEPRECATE_EOF, a packet of five bytes separates the columns from the rows.
        if (packet.type() == END_OF_ROWS && packet.body.length() == 5 && (packet.body.charAt(3) & CURSOR_EXISTS) == 0) {
            packet = Packet.read(in);
        }
        if (packet.isLast()) {
            connection.received(command.call, packet.type() == ERROR ? CallMessage.ERROR : CallMessage.EMPTY);
        } else {
            boolean binary = command.type != QUERY;
            CallInParts reply =
                    new CallInParts(connection, command.call, CallMessage.OK, packet.row(columns, binary), false);
            List<Field> laterRows = new ArrayList<>();
            for (packet = Packet.read(in); !packet.isLast(); packet = Packet.read(in)) {
                if (reply.isBackground() && laterRows.size() < MessageContent.FIELDS_MAX) {
                    laterRows.addAll(packet.row(columns, binary));
                }
            }
            reply.add(laterRows);
        }
        if (packet.type() == ERROR) {
            transaction.doubt();
        } else {
            correct(command, packet.fields().getChar(3)); // Both forms of the last packet have the status here.
        }
        in.release();
    }
}
