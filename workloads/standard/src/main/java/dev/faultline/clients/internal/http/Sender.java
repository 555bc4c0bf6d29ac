package dev.faultline.clients.internal.http;

import dev.faultline.clients.internal.http.Outcomes.Meaning;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Sends a request once, or repeatedly while its outcome is unknown, and decides what all attempts together mean. */
record Sender(Connection connection, Clock clock) {
    /** A request that hangs must leave time to send it again. */
    private static final int ATTEMPTS_THAT_FIT = 3;

    private static final long FIRST_PAUSE_NANOS = Duration.ofMillis(10).toNanos();
    private static final long PAUSE_NANOS_MAX = Duration.ofMillis(250).toNanos();

    /**
     * The outcome of a request.
     *
     * @param reply the last reply, if there was one
     * @param problem describes a transport error or several attempts; otherwise empty
     */
    record Sent(Meaning meaning, @Nullable Reply reply, String problem, int attempts) {
        String error() {
            if (problem.isEmpty()
                    && reply != null
                    && meaning != Meaning.FAILED
                    && reply.status() / 100 == 2
                    && reply.isCut()) {
                return "no complete reply: the connection was closed after " + reply;
            }
            return problem.isEmpty() ? String.valueOf(reply) : problem;
        }
    }

    Sent once(Request request, Outcomes outcomes, long deadline) {
        try {
            Reply reply = connection.send(request, deadline);
            return new Sent(outcomes.of(reply), reply, "", 1);
        } catch (DefiniteFailure e) {
            return new Sent(Meaning.FAILED, null, String.valueOf(e.getMessage()), 1);
        } catch (SocketTimeoutException e) {
            return new Sent(Meaning.UNKNOWN, null, "no complete reply in the time that --op-timeout allows", 1);
        } catch (IOException e) {
            return new Sent(
                    Meaning.UNKNOWN, null, "no complete reply: " + (e.getMessage() == null ? e : e.getMessage()), 1);
        }
    }

    /**
     * Repeats the same request after an unknown outcome, until it succeeds, is rejected or runs out of time. Only a
     * success settles the outcome: a later failure or rejection says nothing about the earlier attempt, which may have
     * taken effect or may still do so.
     */
    Sent untilKnown(Request request, Outcomes outcomes, long deadline) {
        long eachNanos = (deadline - clock.nanos()) / ATTEMPTS_THAT_FIT;
        Sent first = once(request, outcomes, clock.nanos() + eachNanos);
        if (first.meaning() != Meaning.UNKNOWN) {
            return first;
        }
        Sent last = first;
        int attempts = 1;
        for (long pause = FIRST_PAUSE_NANOS;
                last.meaning() != Meaning.REJECTED
                        && clock.nanos() + 2 * pause < deadline
                        && !Thread.currentThread().isInterrupted();
                pause = Math.min(2 * pause, PAUSE_NANOS_MAX)) {
            clock.pause(pause);
            last = once(request, outcomes, Math.min(deadline, clock.nanos() + eachNanos));
            attempts++;
            if (last.meaning() == Meaning.OK || last.meaning() == Meaning.ABSENT) {
                return new Sent(last.meaning(), last.reply(), "", attempts);
            }
        }
        String error =
                first.error() + (attempts == 1 ? "" : "; the last of " + attempts + " attempts: " + last.error());
        return new Sent(Meaning.UNKNOWN, last.meaning() == Meaning.UNKNOWN ? last.reply() : null, error, attempts);
    }
}
