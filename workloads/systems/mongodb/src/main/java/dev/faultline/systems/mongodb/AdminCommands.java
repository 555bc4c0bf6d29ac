package dev.faultline.systems.mongodb;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.cluster.Node;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bson.BsonBinaryReader;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DecoderContext;
import org.bson.codecs.DocumentCodec;

/**
 * Sends probes and administrative commands to one server, each on a connection of its own. The driver would start several
 * threads and connections for each probe, which costs more than the load of a run.
 */
record AdminCommands(Node node, int port, Duration timeout) {
    private static final int OP_MSG = 2013;

    /** The length, the request's ID, the ID that it answers, the opcode, the flags, and the kind of the only section. */
    private static final int HEADER_BYTES = 5 * Integer.BYTES + 1;

    private static final DocumentCodec CODEC = new DocumentCodec();

    /** The server's reply to {@code hello}; empty if it does not answer. */
    Optional<Document> hello() {
        try {
            return Optional.of(run(new Document("hello", 1)));
        } catch (DefiniteFailure | IOException e) {
            return Optional.empty();
        }
    }

    Document run(Document command) throws DefiniteFailure, IOException {
        return run(MemberConnection.ADMIN, command);
    }

    List<Document> find(String database, Document find) throws DefiniteFailure, IOException {
        return MemberConnection.found(run(database, find));
    }

    Document run(String database, Document command) throws DefiniteFailure, IOException {
        ByteBuffer body = new RawBsonDocument(new Document(command).append("$db", database), CODEC)
                .getByteBuffer()
                .asNIO();
        ByteBuffer request =
                ByteBuffer.allocate(HEADER_BYTES + body.remaining()).order(LITTLE_ENDIAN);
        request.putInt(request.capacity()).putInt(1).putInt(0).putInt(OP_MSG);
        request.position(HEADER_BYTES).put(body);
        try (Socket socket = new Socket()) {
            int millis = Math.toIntExact(timeout.toMillis());
            socket.setSoTimeout(millis);
            socket.connect(node.fromHere(port), millis);
            socket.getOutputStream().write(request.array());
            return ReplyClassifier.require(command, reply(new DataInputStream(socket.getInputStream())));
        }
    }

    private static Document reply(DataInputStream in) throws IOException {
        byte[] body = new byte[Integer.reverseBytes(in.readInt()) - HEADER_BYTES];
        in.skipNBytes(HEADER_BYTES - Integer.BYTES);
        in.readFully(body);
        try (BsonBinaryReader reader = new BsonBinaryReader(ByteBuffer.wrap(body))) {
            return CODEC.decode(reader, DecoderContext.builder().build());
        }
    }
}
