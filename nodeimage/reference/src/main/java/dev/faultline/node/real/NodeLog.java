package dev.faultline.node.real;

import dev.faultline.node.Env;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;

/** The node's log, with one line per message. */
record NodeLog(int self, PrintStream to) {
    void log(String line) {
        to.println(Instant.now() + " node " + self + ": " + line.replace('\n', ' '));
    }

    void event(Env.Event event) {
        StringBuilder line = new StringBuilder(event.kind());
        if (event.term() > 0) {
            line.append(" in term ").append(event.term());
        }
        if (event.subject() > 0) {
            line.append(", node ").append(event.subject());
        }
        log(line.append(": ").append(event.detail()).toString());
    }

    /** Logs a connection that is closed for a protocol error or a timeout. I/O errors are routine and are skipped. */
    void refused(Channel channel, Throwable cause) {
        if (!(cause instanceof IOException)) {
            log("closes the connection from " + channel.remoteAddress() + ": " + words(cause));
        }
    }

    /** Logs a failure in one line, with its top stack frame. */
    void failed(Throwable cause) {
        StackTraceElement[] trace = cause.getStackTrace();
        log("stops: " + words(cause) + (trace.length == 0 ? "" : " at " + trace[0]));
    }

    private static String words(Throwable cause) {
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
