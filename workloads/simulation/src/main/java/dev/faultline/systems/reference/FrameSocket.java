package dev.faultline.systems.reference;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A TCP connection whose frames have a four-byte length prefix. A frame may take several reads. */
final class FrameSocket implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FrameSocket.class);
    private static final int FIRST_BYTES = 4096;
    private static final long MILLI = 1_000_000;

    private final Socket socket = new Socket();
    private final InputStream in;
    private byte[] bytes = new byte[FIRST_BYTES];
    private int filled;

    FrameSocket(InetSocketAddress to, Duration timeout) throws IOException {
        try {
            socket.setTcpNoDelay(true);
            socket.connect(to, millis(timeout.toNanos()));
            in = socket.getInputStream();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns at least 1, because a socket timeout of 0 means forever. */
    private static int millis(long nanos) {
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, nanos / MILLI));
    }

    void write(byte[] frame) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(Integer.BYTES + frame.length);
        socket.getOutputStream().write(whole.putInt(frame.length).put(frame).array());
    }

    /**
     * Returns the next frame, or null if the read timed out or the frame is still incomplete.
     *
     * @throws IOException if the connection is closed or broken
     */
    byte @Nullable [] read(long nanosMax) throws IOException {
        byte[] frame = next();
        if (frame != null) {
            return frame;
        }
        try {
            socket.setSoTimeout(millis(nanosMax));
            int count = in.read(bytes, filled, bytes.length - filled);
            if (count < 0) {
                throw new IOException("the node hung up");
            }
            filled += count;
        } catch (SocketTimeoutException e) {
            return null;
        }
        return next();
    }

    /** Removes a complete frame from the buffer, or grows the buffer to fit an incomplete one and returns null. */
    private byte @Nullable [] next() {
        if (filled < Integer.BYTES) {
            return null;
        }
        int end = Integer.BYTES + ByteBuffer.wrap(bytes).getInt();
        if (filled < end) {
            bytes = bytes.length < end ? Arrays.copyOf(bytes, end) : bytes;
            return null;
        }
        byte[] frame = Arrays.copyOfRange(bytes, Integer.BYTES, end);
        System.arraycopy(bytes, end, bytes, 0, filled - end);
        filled -= end;
        return frame;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a connection did not close", e);
        }
    }
}
