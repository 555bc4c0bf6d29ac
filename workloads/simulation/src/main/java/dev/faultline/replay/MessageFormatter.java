package dev.faultline.replay;

import dev.faultline.node.protocol.ProtocolException;
import dev.faultline.node.protocol.RequestFrame;
import dev.faultline.node.protocol.ResponseFrame;
import dev.faultline.node.sim.World;

/** Formats a message for a trace: first its kind, then its fields. */
final class MessageFormatter {
    private static final int CLIENTS = 0;
    private static final int CHARS_MAX = 500;

    private MessageFormatter() {}

    static String of(World world, int from, int to, byte[] message) {
        return cut(between(world, from, to, message));
    }

    /** Shortens a text for a trace. A read of a whole set, for example, is as long as the set. */
    static String cut(String words) {
        return words.length() > CHARS_MAX ? words.substring(0, CHARS_MAX) + "..." : words;
    }

    private static String between(World world, int from, int to, byte[] message) {
        try {
            if (from == CLIENTS) {
                return RequestFrame.decode(message).request().toString();
            }
            if (to == CLIENTS) {
                return ResponseFrame.decode(message).response().toString();
            }
        } catch (ProtocolException e) {
            // The program may have a client protocol of its own.
            return world.describe(from == CLIENTS ? to : from, message);
        }
        return world.describe(from, message);
    }
}
