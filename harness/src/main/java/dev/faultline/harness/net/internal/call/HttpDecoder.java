package dev.faultline.harness.net.internal.call;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;

/** HTTP/1.0 and 1.1. A call is named by its method and its path. A message is held at the end of its headers. */
final class HttpDecoder implements ProtocolDecoder {
    static final Pattern START = Pattern.compile("[A-Z]{3,10} (/|http://)");

    private static final long CHUNKED = -1;
    private static final long UNSTATED = -2;

    private final DecodedConnection connection;
    private final Queue<CallName> unanswered = new LinkedBlockingQueue<>(DecodedConnection.REMEMBERED_MAX);

    HttpDecoder(DecodedConnection connection) {
        this.connection = connection;
    }

    @Override
    public void readRequest(ForwardingReader in) throws IOException {
        String line = in.line();
        if (!START.matcher(line).lookingAt()) {
            throw new ProtocolException("no request line");
        }
        String[] words = line.split(" ", 3);
        long length = readHeaders(in);
        CallName call =
                CallName.of(words[0] + " " + CallName.withoutIds(words[1].replaceAll("^http://[^/]*|[?#;].*", "")));
        unanswered.add(call);
        connection.sent(call.ofSize(length));
        skipBody(in, length == UNSTATED ? 0 : length);
    }

    @Override
    public void readReply(ForwardingReader in) throws IOException {
        int status = Integer.parseInt(in.line().split(" ", 3)[1]);
        long length = readHeaders(in);
        if (status == 101) {
            connection.stopDecoding();
        } else if (status >= 200) {
            CallName call = unanswered.remove();
            connection.received(call.ofSize(length), Integer.toString(status));
            skipBody(in, status == 204 || status == 304 || call.text().startsWith("HEAD ") ? 0 : length);
        }
    }

    /** Returns the length of the body. */
    private static long readHeaders(ForwardingReader in) throws IOException {
        long length = UNSTATED;
        for (String line = in.line(); !line.isEmpty(); line = in.line()) {
            String[] header = line.toLowerCase(Locale.ROOT).split(":", 2);
            if (header[0].equals("transfer-encoding") && header[1].contains("chunked")) {
                length = CHUNKED;
            } else if (header[0].equals("content-length") && length != CHUNKED) {
                length = Long.parseUnsignedLong(header[1].strip());
            }
        }
        return length;
    }

    private static void skipBody(ForwardingReader in, long length) throws IOException {
        if (length == CHUNKED) {
            for (long size = chunkSize(in); size > 0; size = chunkSize(in)) {
                in.skip(size + 2);
            }
            readHeaders(in);
        } else {
            in.skipTo(length == UNSTATED ? Long.MAX_VALUE : in.position() + length);
        }
        in.release();
    }

    private static long chunkSize(ForwardingReader in) throws IOException {
        return Long.parseLong(in.line().split(";", 2)[0].strip(), 16);
    }
}
