package dev.faultline.node.leader;

import dev.faultline.node.Env;
import dev.faultline.node.protocol.Command;
import dev.faultline.node.protocol.MemberRequest;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.RequestFrame;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.protocol.ResponseFrame;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A pending client request at the node that received it, and the state of the attempts to serve it. */
final class PendingRequest {
    private final long client;
    private final RequestFrame frame;

    /** The attempts that may have taken effect. */
    private final TreeSet<Integer> unsettled = new TreeSet<>();

    private int attempts;
    private long triedTerm;
    private long triedNanos;
    private String reason = "no leader is known";
    private Env.@Nullable Timer deadline;

    PendingRequest(long client, RequestFrame frame) {
        this.client = client;
        this.frame = frame;
    }

    Request request() {
        return frame.request();
    }

    void deadline(Env.Timer timer) {
        deadline = timer;
    }

    /** Whether the request is read-only, so that a timeout is a definite failure. */
    static boolean reads(Request request) {
        return request instanceof MemberRequest.Members
                || (request instanceof Command command && command.operation().reads());
    }

    /** Whether the request is idempotent: a read, a session request, or a command in a session (dissertation 6.3). */
    private static boolean repeatable(Request request) {
        return reads(request)
                || request instanceof Request.Hello
                || request instanceof Request.Goodbye
                || (request instanceof Command command && command.session() != 0);
    }

    /** Whether a retry is safe. */
    boolean mayTry() {
        return unsettled.isEmpty() || repeatable(request());
    }

    /** Whether an attempt is under way that may still be answered. */
    boolean waitsFor(long term, long sinceNanos) {
        return triedTerm == term && triedNanos > sinceNanos;
    }

    /** Starts an attempt and returns its number. */
    int attempt(long term, long nowNanos) {
        triedTerm = term;
        triedNanos = nowNanos;
        attempts++;
        unsettled.add(attempts);
        return attempts;
    }

    /** An attempt had no effect and never will. */
    void settle(int attempt, String why) {
        unsettled.remove(attempt);
        lose(why);
    }

    /** Records that an attempt will get no response, and that its outcome is unknown. */
    void lose(String why) {
        reason = why;
        triedTerm = 0;
    }

    /** Records a timeout. If all attempts definitely failed, their more informative reason is kept. */
    void timeOut(String why) {
        if (!unsettled.isEmpty()) {
            reason = why;
        }
    }

    void answer(Env env, Response response, long seen) {
        if (deadline != null) {
            deadline.cancel();
        }
        env.answer(client, new ResponseFrame(frame.id(), response, seen).encode());
    }

    /** The response after giving up: refused if the request definitely had no effect, and otherwise unknown. */
    Response unanswered() {
        return unsettled.isEmpty() || reads(request()) ? new Response.Refused(reason) : new Response.Unknown(reason);
    }
}
