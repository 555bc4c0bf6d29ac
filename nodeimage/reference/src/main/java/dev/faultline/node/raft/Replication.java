package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.StorageException;
import dev.faultline.node.raft.Message.AppendEntries;
import dev.faultline.node.raft.Message.Appended;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of log replication (3.5): batching, pipelining, heartbeats, the commit rule (3.6.2), and stepping
 * down when no quorum responds (6.2).
 */
final class Replication {
    private final Server server;
    private final TreeMap<Integer, FollowerProgress> followers = new TreeMap<>();
    private Env.@Nullable Timer heartbeat;
    private boolean flushScheduled;
    private boolean anyAnswered;
    private long syncedIndex;
    private long firstOfTerm;
    private long round;
    private boolean thrifty;

    Replication(Server server) {
        this.server = server;
    }

    void beThrifty() {
        thrifty = true;
    }

    /** The first entry of a term is a no-op, by which the leader learns what is committed (6.4). */
    void begin() {
        syncedIndex = 0;
        round = 0;
        anyAnswered = false;
        followers.clear();
        server.lease.begin();
        firstOfTerm = server.store.lastIndex() + 1;
        meetFollowers();
        append(Entry.Kind.NOOP, new byte[0]);
        beat();
    }

    void end() {
        if (heartbeat != null) {
            heartbeat.cancel();
        }
        followers.clear();
    }

    Collection<FollowerProgress> followers() {
        return followers.values();
    }

    @Nullable
    FollowerProgress follower(int id) {
        return followers.get(id);
    }

    /** Whether the leader has committed an entry in its term. Until then, its commit index may be stale (6.4). */
    boolean knowsWhatIsCommitted() {
        return server.commit() >= firstOfTerm;
    }

    /**
     * Appends an entry to the leader's log. Entries from one event loop turn share a sync and a message.
     *
     * @throws StorageException if the disk is full, in which case nothing was appended
     */
    Proposal append(Entry.Kind kind, byte[] data) {
        Entry entry = new Entry(server.store.lastIndex() + 1, server.term(), kind, data);
        server.append(List.of(entry));
        if (kind == Entry.Kind.CONFIGURATION) {
            meetFollowers();
        }
        if (!flushScheduled) {
            flushScheduled = true;
            server.env.after(0, this::flush);
        }
        return new Proposal(entry.index(), entry.term());
    }

    /** Replicates in parallel with the leader's own sync (10.2.1). The leader counts itself only after the sync. */
    private void flush() {
        flushScheduled = false;
        if (!server.leads()) {
            return;
        }
        for (FollowerProgress follower : followers.values()) {
            if (!thrifty || isInFastestQuorum(follower)) {
                feed(follower);
            }
        }
        long last = server.store.lastIndex();
        server.sync();
        syncedIndex = last;
        advanceCommit();
    }

    /** Whether it is among the followers with the longest logs that make a majority with the leader. Lower IDs win ties. */
    private boolean isInFastestQuorum(FollowerProgress follower) {
        int ahead = 0;
        for (FollowerProgress other : followers.values()) {
            if (other.matchIndex == follower.matchIndex
                    ? other.id < follower.id
                    : other.matchIndex > follower.matchIndex) {
                ahead++;
            }
        }
        return 2 * ahead < followers.size();
    }

    private void meetFollowers() {
        TreeSet<Integer> members = new TreeSet<>(server.configuration().members());
        members.remove(server.self());
        followers.keySet().retainAll(members);
        long now = server.env.monotonicNanos();
        members.forEach(id ->
                followers.computeIfAbsent(id, i -> new FollowerProgress(i, server.store.lastIndex() + 1, now)));
    }

    private void beat() {
        if (!server.leads()) {
            return;
        }
        heartbeat = server.env.after(server.options.heartbeatNanos(), this::beat);
        if (noQuorumAnswers()) {
            server.tell("steps-down", "no quorum has answered for an election timeout", 0);
            server.become(Role.FOLLOWER, 0);
            return;
        }
        for (FollowerProgress follower : followers.values()) {
            detectLosses(follower);
        }
        beginRound();
    }

    /** Check quorum (6.2). */
    private boolean noQuorumAnswers() {
        long since = server.env.monotonicNanos() - server.options.electionMaxNanos();
        return !server.has(Bug.STALE_LEADER_READ)
                && !server.configuration().quorum(id -> id == server.self() || answeredAfter(id, since));
    }

    boolean answeredAfter(int id, long nanos) {
        FollowerProgress follower = followers.get(id);
        return follower != null && follower.answeredNanos - nanos >= 0;
    }

    private static void detectLosses(FollowerProgress follower) {
        follower.probing = false;
        if (!follower.inFlight.isEmpty() && follower.matchIndex == follower.matchAtHeartbeat) {
            follower.probe(follower.matchIndex + 1);
        }
        follower.matchAtHeartbeat = follower.matchIndex;
    }

    /** The number that the next round will have. */
    long nextRound() {
        return round + 1;
    }

    /** Starts a heartbeat round to confirm leadership. Every response to this round was sent after this call began. */
    void beginRound() {
        round++;
        server.lease.sent(round);
        for (FollowerProgress follower : followers.values()) {
            if (!feed(follower)) {
                sendHeartbeat(follower);
            }
        }
        roundsAnswered();
    }

    /** Sends what the follower lacks, as far as the window allows. */
    private boolean feed(FollowerProgress follower) {
        boolean sent = false;
        while (mayFeed(follower)) {
            long prev = follower.nextIndex - 1;
            if (!canFollow(prev)) {
                server.snapshots.sendChunk(follower, round);
                return true;
            }
            List<Entry> entries = server.store.entries(follower.nextIndex, server.options.batchBytes());
            send(follower, prev, entries);
            sent = true;
            if (follower.mode == FollowerProgress.Mode.PROBE) {
                follower.probing = true;
            } else {
                follower.nextIndex += entries.size();
                follower.inFlight.addLast(follower.nextIndex - 1);
            }
        }
        return sent;
    }

    private boolean mayFeed(FollowerProgress follower) {
        return switch (follower.mode) {
            case PROBE -> !follower.probing && follower.nextIndex <= server.store.lastIndex();
            case PIPELINE ->
                follower.nextIndex <= server.store.lastIndex() && follower.inFlight.size() < server.options.window();
            case SNAPSHOT -> false;
        };
    }

    private void sendHeartbeat(FollowerProgress follower) {
        long prev = follower.inFlight.isEmpty() ? follower.nextIndex - 1 : follower.matchIndex;
        if (follower.mode == FollowerProgress.Mode.SNAPSHOT || !canFollow(prev)) {
            server.snapshots.sendChunk(follower, round);
        } else {
            send(follower, prev, List.of());
        }
    }

    private void send(FollowerProgress follower, long prev, List<Entry> entries) {
        Applier applier = server.applier;
        server.send(
                follower.id,
                new AppendEntries(
                        server.term(),
                        prev,
                        server.store.term(prev),
                        entries,
                        server.commit(),
                        round,
                        applier.applied(),
                        applier.digest()));
    }

    /** Whether the entries after {@code prev} are retained, and its term is known from the log or the snapshot. */
    private boolean canFollow(long prev) {
        RaftStore store = server.store;
        return prev >= store.firstIndex()
                || (prev == store.firstIndex() - 1
                        && (prev == 0
                                || store.snapshot().map(s -> s.index() == prev).orElse(false)));
    }

    void answered(int from, Appended answer) {
        FollowerProgress follower = heardFrom(from, answer.round());
        if (follower == null) {
            return;
        }
        if (answer.matched()) {
            boolean more = answer.index() > follower.matchIndex || follower.mode == FollowerProgress.Mode.PROBE;
            follower.matches(answer.index());
            if (more) {
                advanceCommit();
                server.transfer.caughtUp(follower);
                server.membership.caughtUp(follower);
            }
        } else if (isFresh(follower, answer.prevIndex())) {
            follower.probe(Math.max(1, Math.min(answer.prevIndex(), answer.index() + 1)));
        }
        if (server.leads()) {
            feed(follower);
        }
    }

    /** Whether a rejection concerns the current attempt, and not a superseded request. */
    private static boolean isFresh(FollowerProgress follower, long prevIndex) {
        return follower.mode == FollowerProgress.Mode.PROBE
                ? prevIndex == follower.nextIndex - 1
                : follower.mode == FollowerProgress.Mode.PIPELINE && prevIndex >= follower.matchIndex;
    }

    /** Records any response from a follower in this term, including a rejection. */
    @Nullable
    FollowerProgress heardFrom(int from, long answeredRound) {
        FollowerProgress follower = server.leads() ? followers.get(from) : null;
        if (follower != null) {
            anyAnswered = true;
            follower.answeredNanos = server.env.monotonicNanos();
            if (answeredRound > follower.answeredRound) {
                follower.answeredRound = answeredRound;
                roundsAnswered();
            }
        }
        return server.leads() ? follower : null;
    }

    private void roundsAnswered() {
        long answered = server.configuration().reachedByQuorum(this::roundAnswered);
        server.lease.answered(answered);
        server.readIndex.answered(answered);
    }

    private long roundAnswered(int id) {
        FollowerProgress follower = followers.get(id);
        return id == server.self() ? round : follower == null ? 0 : follower.answeredRound;
    }

    /** Commits an entry of the leader's own term once a quorum has it, which also commits earlier entries (3.6.2). */
    void advanceCommit() {
        long reached = server.has(Bug.ACK_BEFORE_QUORUM) || (server.has(Bug.NEW_LEADER_COMMITS_ALONE) && !anyAnswered)
                ? syncedIndex
                : server.configuration().reachedByQuorum(this::matchIndex);
        if (reached <= server.commit()) {
            return;
        }
        if (server.has(Bug.OLD_TERM_COMMITTED_BY_COUNTING) || server.store.term(reached) == server.term()) {
            server.committedTo(reached);
        }
    }

    private long matchIndex(int id) {
        FollowerProgress follower = followers.get(id);
        return id == server.self() ? syncedIndex : follower == null ? 0 : follower.matchIndex;
    }
}
