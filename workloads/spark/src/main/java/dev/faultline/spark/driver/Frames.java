package dev.faultline.spark.driver;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The protocol between Faultline and the driver. A frame has a type byte, a request number and a payload. */
public final class Frames {
    /** To the driver: the worker's class name and the parts. */
    public static final int PERFORM = 'p';

    /** To the driver: the number of groups, the class names of the mapper and the worker, the request, and the parts. */
    public static final int REGROUP = 'g';

    /** From the driver: how many cores there are now, and the answers. */
    public static final int ANSWER = 'a';

    /** From the driver: the number of cores and an error message. */
    public static final int FAILURE = 'f';

    /** The driver's first output, followed by the number of cores. Any earlier output comes from a start script. */
    static final byte[] READY = "faultline is on spark\n".getBytes(StandardCharsets.US_ASCII);

    public static final Charset TEXT = StandardCharsets.UTF_8;

    private Frames() {}

    /** Reads a length-prefixed byte array. */
    public static byte[] bytes(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return bytes;
    }

    /** Reads a count and then that many byte arrays. */
    public static List<byte[]> row(DataInputStream in) throws IOException {
        List<byte[]> row = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            row.add(bytes(in));
        }
        return row;
    }

    /** Writes the format that {@link #row} reads. */
    public static void write(List<byte[]> row, DataOutputStream out) throws IOException {
        out.writeInt(row.size());
        for (byte[] bytes : row) {
            out.writeInt(bytes.length);
            out.write(bytes);
        }
    }

    /** Skips input until the driver reports that it is ready. */
    public static void awaitReady(DataInputStream in) throws IOException {
        int matched = 0;
        while (matched < READY.length) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException("it ended before it was ready");
            }
            matched = next == READY[matched] ? matched + 1 : next == READY[0] ? 1 : 0;
        }
    }
}
