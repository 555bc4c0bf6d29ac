package dev.faultline.node.leader;

import dev.faultline.node.Env;
import dev.faultline.node.protocol.Request;
import dev.faultline.node.protocol.RequestFrame;
import dev.faultline.node.protocol.Response;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Routes the client requests that need the leader. It serves each locally or forwards it, and always responds by the
 * timeout: with refused if the request can never take effect, or with unknown if it may. After a leader change, it
 * retries a request only if that is safe.
 */
final class RequestRouter {

    /** This node's view of the leadership. */
    interface Leadership {
        /** The leader; 0 when none is known. */
        int leader();

        long term();

        /** Whether this node can serve the request without forwarding it, even as a follower. */
        boolean servesHere(Request request);

        /** Serves a request locally. */
        void serve(Request request, Consumer<Outcome> then);
    }

    private final Env env;
    private final Leadership leadership;
    private final long withinNanos;
    private final TreeMap<Long, PendingRequest> open = new TreeMap<>();

    /** IDs start at random, so that a reply from before a restart does not match a new request. */
    private long lastId;

    RequestRouter(Env env, Leadership leadership, long withinNanos) {
        this.env = env;
        this.leadership = leadership;
        this.withinNanos = withinNanos;
        this.lastId = env.random().nextLong() >>> 2;
    }

    void ask(long client, RequestFrame frame) {
        long id = ++lastId;
        PendingRequest pending = new PendingRequest(client, frame);
        open.put(id, pending);
        pending.deadline(env.after(withinNanos, () -> {
            pending.timeOut("not answered within " + withinNanos / 1_000_000 + " ms");
            end(id, pending.unanswered(), 0);
        }));
        attempt(id);
    }

    void receive(PeerMessage.Answer answer) {
        take(answer.id(), answer.attempt(), answer.outcome());
    }

    /**
     * Retries the requests for which that is safe. It runs after a leader change, and periodically for lost messages.
     */
    void retry() {
        // Iterate over a copy, because completed requests are removed.
        List.copyOf(open.keySet()).forEach(this::attempt);
    }

    private void attempt(long id) {
        PendingRequest pending = open.get(id);
        int leader = leadership.leader();
        long term = leadership.term();
        long now = env.monotonicNanos();
        if (pending == null || leader == 0 || !pending.mayTry() || pending.waitsFor(term, now - withinNanos / 4)) {
            return;
        }
        int attempt = pending.attempt(term, now);
        if (leader == env.self() || leadership.servesHere(pending.request())) {
            leadership.serve(pending.request(), outcome -> take(id, attempt, outcome));
        } else {
            env.send(leader, new PeerMessage.Forward(id, attempt, term, pending.request()).encode());
        }
    }

    private void take(long id, int attempt, Outcome outcome) {
        PendingRequest pending = open.get(id);
        if (pending == null) {
            return;
        }
        if (outcome instanceof Outcome.Final served) {
            end(id, served.response(), served.seen());
        } else if (outcome instanceof Outcome.NotServed not) {
            // Wait for the next retry. An immediate one would loop while this node's view of the leader is stale.
            pending.settle(attempt, not.reason());
        } else if (outcome instanceof Outcome.Lost lost) {
            pending.lose(lost.reason());
            if (!pending.mayTry()) {
                end(id, pending.unanswered(), 0);
            }
        }
    }

    private void end(long id, Response response, long seen) {
        PendingRequest pending = open.remove(id);
        if (pending != null) {
            pending.answer(env, response, seen);
        }
    }
}
