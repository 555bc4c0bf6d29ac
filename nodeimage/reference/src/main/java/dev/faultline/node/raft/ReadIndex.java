package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.raft.Message.AskReadIndex;
import dev.faultline.node.raft.Message.ReadIndexIs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * ReadIndex reads, which do not write to the log (6.4). The leader records its commit index, confirms its leadership
 * with a later round of heartbeats, and serves the read once that index is applied. A follower gets the index from its
 * leader.
 */
final class ReadIndex {
    private static final long NONE = -1;

    /** A read that waits for a quorum to acknowledge {@code round}. */
    private record PendingRead(long round, long index, LongConsumer callback) {}

    private final Server server;
    private final List<LongConsumer> next = new ArrayList<>();
    private final Deque<PendingRead> pending = new ArrayDeque<>();
    private final TreeMap<Long, List<ReadDone>> waiting = new TreeMap<>();
    private final TreeMap<Long, ReadDone> forwarded = new TreeMap<>();
    private long lastId;
    private boolean roundScheduled;

    ReadIndex(Server server) {
        this.server = server;
    }

    void read(ReadDone done) {
        if (server.leads()) {
            if (server.has(Bug.STALE_LEADER_READ)) {
                done.ready();
                return;
            }
            request(index -> serveAt(index, done));
        } else if (server.leader() != 0) {
            forward(done);
        } else {
            done.refused();
        }
    }

    private void request(LongConsumer callback) {
        next.add(callback);
        if (!roundScheduled) {
            roundScheduled = true;
            server.env.after(0, this::beginRound);
        }
    }

    /**
     * Starts one round for all reads of this event loop turn. A new leader waits until it has committed an entry in its
     * term, because until then its commit index may be stale.
     */
    private void beginRound() {
        roundScheduled = false;
        if (next.isEmpty() || !server.replication.knowsWhatIsCommitted()) {
            return;
        }
        List<LongConsumer> these = List.copyOf(next);
        next.clear();
        long index = server.commit();
        long round = server.replication.nextRound();
        these.forEach(callback -> pending.addLast(new PendingRead(round, index, callback)));
        server.replication.beginRound();
    }

    /** Confirms the reads that arrived before the start of a round that a quorum has acknowledged. */
    void answered(long round) {
        while (!pending.isEmpty() && pending.getFirst().round() <= round) {
            PendingRead confirmed = pending.removeFirst();
            confirmed.callback().accept(confirmed.index());
        }
    }

    void serveAt(long index, ReadDone done) {
        if (index == NONE) {
            done.refused();
        } else if (index <= server.applier.applied()) {
            done.ready();
        } else {
            waiting.computeIfAbsent(index, i -> new ArrayList<>()).add(done);
        }
    }

    void applied() {
        if (!next.isEmpty() && server.leads()) {
            beginRound();
        }
        while (!waiting.isEmpty() && waiting.firstKey() <= server.applier.applied()) {
            waiting.pollFirstEntry().getValue().forEach(ReadDone::ready);
        }
    }

    /** Rejects all unconfirmed reads when the leader steps down. */
    void end() {
        List<LongConsumer> unknown = new ArrayList<>(next);
        pending.forEach(a -> unknown.add(a.callback()));
        next.clear();
        pending.clear();
        unknown.forEach(callback -> callback.accept(NONE));
    }

    private void forward(ReadDone done) {
        // IDs start at random, so that a response from before a restart does not match a new request.
        lastId = lastId == 0 ? server.env.random().nextLong() : lastId + 1;
        long id = lastId;
        forwarded.put(id, done);
        server.send(server.leader(), new AskReadIndex(server.term(), id));
        server.env.after(server.options.electionMaxNanos(), () -> onReply(id, NONE));
    }

    private void onReply(long id, long index) {
        ReadDone done = forwarded.remove(id);
        if (done != null) {
            serveAt(index, done);
        }
    }

    void onRequest(int follower, AskReadIndex request) {
        LongConsumer answer = index -> server.send(follower, new ReadIndexIs(server.term(), request.id(), index));
        if (server.leads()) {
            request(answer);
        } else {
            answer.accept(NONE);
        }
    }

    void answered(ReadIndexIs answer) {
        onReply(answer.id(), answer.index());
    }
}
