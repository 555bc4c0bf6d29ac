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
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int BATCH_MIN = 20;
    private static final int BATCH_MAX = 160;

    /** Fewer requests may just be waiting, as long polls do. */
    private static final int UNANSWERED_MIN = 3;

    private static final int FIRST_LINE_BYTES = 1024;

    private long requests;
    private long replies;
    private long serverErrors;
    private int batch = BATCH_MIN;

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

    /** Returns true once a batch of replies is clearly within this share of server errors. Otherwise the last third of the time decides. */
    boolean awaitService(double errorsMax, Clock clock, Duration limit, BooleanSupplier stopped) {
        Duration third = limit.dividedBy(3);
        if (restart() == 0
                || Await.until(
                        clock, limit.minus(third), POLL, () -> stopped.getAsBoolean() || isServed(errorsMax / 2))) {
            return true;
        }
        restart();
        return Await.until(clock, third, POLL, stopped) || seemsServed(errorsMax);
    }

    /** Returns the number of replies that it discards. */
    private synchronized long restart() {
        long discarded = replies;
        requests = replies = serverErrors = 0;
        return discarded;
    }

    private synchronized boolean isServed(double errorsMax) {
        if (replies < batch) {
            return false;
        }
        boolean served = (double) serverErrors <= errorsMax * (double) replies;
        // One of many small batches would pass by luck.
        batch = Math.min(2 * batch, BATCH_MAX);
        restart();
        return served;
    }

    /** One stray error is allowed, because a slow load gets few replies. */
    private synchronized boolean seemsServed(double errorsMax) {
        return replies == 0
                ? requests < UNANSWERED_MIN
                : (serverErrors < replies && (double) serverErrors <= 1 + errorsMax * (double) replies);
    }
}
