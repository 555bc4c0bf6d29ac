package dev.faultline.systems.cassandra;

import dev.faultline.harness.cluster.Node;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;

/** Checks that a node accepts clients by sending OPTIONS, a request that needs no session. */
final class ReadinessProbe {
    /** Protocol version 5, no flags, stream 0, opcode OPTIONS, no body. */
    private static final byte[] REQUEST = {5, 0, 0, 0, 5, 0, 0, 0, 0};

    private static final int KIND = 4;
    private static final byte SUPPORTED = 6;

    private ReadinessProbe() {}

    static boolean isAnswered(Node node, Duration timeout) {
        try (Socket socket = new Socket()) {
            int millis = (int) timeout.toMillis();
            socket.connect(node.fromHere(RingConfiguration.CLIENT_PORT), millis);
            socket.setSoTimeout(millis);
            socket.getOutputStream().write(REQUEST);
            byte[] header = socket.getInputStream().readNBytes(REQUEST.length);
            return header.length == REQUEST.length && header[KIND] == SUPPORTED;
        } catch (IOException e) {
            return false; // a node that does not respond is not ready
        }
    }
}
