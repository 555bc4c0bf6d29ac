package dev.faultline.harness.run.internal.checks;

import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Counts the unencrypted HTTP/1 messages of a load. They show an outage that its exit code does not, because the command
 * never ends or, like k6 without thresholds, always exits with 0.
 */
final class HttpCounts {
    private static final int REPLIES_TO_JUDGE = 20;

    /** Fewer requests may just be waiting, as long polls do. */
    private static final int UNANSWERED_MIN = 3;

    private static final int FIRST_LINE_BYTES = 1024;

    private long requests;
    private long replies;
    private long serverErrors;
    private boolean failing;

    synchronized void add(long newRequests, long newReplies, long newServerErrors) {
        requests += newRequests;
        replies += newReplies;
        serverErrors += newServerErrors;
    }

    /** Counts the message that begins with these bytes, if one does. */
    void add(byte[] bytes, int length) {
        String text = new String(bytes, 0, Math.min(length, FIRST_LINE_BYTES), StandardCharsets.ISO_8859_1);
        if (text.startsWith("HTTP/1.")) {
            add(0, 1, text.startsWith(" 5", "HTTP/1.1".length()) ? 1 : 0);
        } else if (text.contains(" HTTP/1.")) {
            add(1, 0, 0);
        }
    }

    /** Waits until at most this share of the new replies are server errors. Returns false only if requests keep failing. */
    boolean awaitService(double errorsMax, Clock clock, Duration limit, BooleanSupplier stopped) {
        return restart() == 0
                || Await.until(
                        clock, limit, Duration.ofMillis(200), () -> stopped.getAsBoolean() || isServed(errorsMax))
                || seemsServed(errorsMax);
    }

    /** Returns the number of replies that it discards. */
    private synchronized long restart() {
        long discarded = replies;
        requests = replies = serverErrors = 0;
        return discarded;
    }

    private synchronized boolean isServed(double errorsMax) {
        if (replies < REPLIES_TO_JUDGE) {
            return false;
        }
        failing = (double) serverErrors > errorsMax * (double) replies;
        restart();
        return !failing;
    }

    /** Judges a load that is too slow for {@link #isServed}. Its first reply may still belong to the recovery. */
    private synchronized boolean seemsServed(double errorsMax) {
        return !failing
                && (replies == 0
                        ? requests < UNANSWERED_MIN
                        : (double) serverErrors <= 1 + errorsMax * (double) replies);
    }
}
