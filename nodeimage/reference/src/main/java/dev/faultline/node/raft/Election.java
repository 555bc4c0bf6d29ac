package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.StorageException;
import dev.faultline.node.raft.Message.Purpose;
import dev.faultline.node.raft.Message.RequestVote;
import dev.faultline.node.raft.Message.Vote;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Leader election (3.4) with pre-vote (9.6), and the rules for granting votes (3.4, 3.6.1, 4.2.3). */
final class Election {
    private final Server server;
    private final TreeSet<Integer> votes = new TreeSet<>();
    private Purpose phase = Purpose.PRE_VOTE;
    private Env.@Nullable Timer timeout;
    private Env.@Nullable Timer again;
    /** The current randomized election timeout. */
    private long timeoutNanos;

    private long waitsSinceNanos;
    private long heardNanos;
    private boolean leaderSeen;
    private boolean peerSeen;
    private int timeouts;

    Election(Server server) {
        this.server = server;
    }

    void start() {
        if (server.options.leases()) {
            // Just before it stopped, this server may have acknowledged a heartbeat that backs a lease.
            onLeaderContact();
        }
        restartTimer();
    }

    /**
     * Records a message from the current leader. The timer checks this when it fires, which is cheaper than resetting
     * it for every message.
     */
    void onLeaderContact() {
        leaderSeen = true;
        heardNanos = server.env.monotonicNanos();
        waitsSinceNanos = heardNanos;
    }

    /** Records that a message has arrived from any other server. */
    void onPeerContact() {
        peerSeen = true;
    }

    /** Restarts the election timer with a random timeout, so that split votes are rare (3.4). */
    void restartTimer() {
        stop(timeout);
        long min = server.options.electionMinNanos();
        long max = server.options.electionMaxNanos();
        timeoutNanos = server.env.random().nextLong(min, max);
        waitsSinceNanos = server.env.monotonicNanos();
        timeout = server.env.after(timeoutNanos, this::waited);
    }

    private void waited() {
        long left = waitsSinceNanos + timeoutNanos - server.env.monotonicNanos();
        if (left > 0) {
            timeout = server.env.after(left, this::waited);
        } else {
            timedOut();
        }
    }

    private void timedOut() {
        if (server.leads()) {
            return;
        }
        restartTimer();
        if (server.has(Bug.RESTART_BOOTSTRAPS_ALONE) && server.term() > 0 && !peerSeen && ++timeouts == 2) {
            server.bootstrapAlone();
        }
        // A sole voter elects itself at once, and needs disk space to persist its vote.
        server.diskFull.forThis(this::standForElection);
    }

    private void standForElection() {
        if (!server.configuration().votes(server.self())) {
            server.become(Role.FOLLOWER, 0);
            return;
        }
        if (server.leader() != 0) {
            server.tell("suspects", "has not heard of " + server.leader(), server.leader());
        }
        server.become(Role.PRE_CANDIDATE, 0);
        server.tell("pre-votes", "asks whether it could win term " + (server.term() + 1), 0);
        requestVotes(Purpose.PRE_VOTE);
    }

    /**
     * Becomes a candidate in the next term.
     *
     * @throws StorageException if the disk is too full to persist its vote; the server then does not become a candidate
     */
    void campaign(Purpose purpose) {
        server.enter(server.term() + 1, server.self());
        server.become(Role.CANDIDATE, 0);
        server.tell("campaigns", "campaigns in term " + server.term(), 0);
        restartTimer();
        requestVotes(purpose);
    }

    private void requestVotes(Purpose purpose) {
        phase = purpose;
        votes.clear();
        votes.add(server.self());
        if (!counted()) {
            resendVoteRequests();
        }
    }

    /** Resends the request to voters that have not granted it, for as long as the campaign lasts (3.3). */
    private void resendVoteRequests() {
        stop(again);
        if (server.role() != Role.PRE_CANDIDATE && server.role() != Role.CANDIDATE) {
            return;
        }
        long last = server.store.lastIndex();
        long term = phase == Purpose.PRE_VOTE ? server.term() + 1 : server.term();
        RequestVote request = new RequestVote(term, last, server.store.term(last), phase);
        for (int peer : server.configuration().members()) {
            if (server.configuration().votes(peer) && !votes.contains(peer)) {
                server.send(peer, request);
            }
        }
        again = server.env.after(server.options.heartbeatNanos(), this::resendVoteRequests);
    }

    void requested(int candidate, RequestVote request) {
        if (request.purpose() != Purpose.TRANSFER && mayStillHaveALeader()) {
            return;
        }
        if (request.purpose() == Purpose.PRE_VOTE) {
            boolean would = request.term() >= server.term() && wouldVote(candidate, request);
            server.send(candidate, new Vote(would ? request.term() : server.term(), would, true));
            return;
        }
        boolean granted = request.term() >= server.term() && wouldVote(candidate, request);
        if (granted) {
            server.enter(request.term(), candidate);
            restartTimer();
        } else {
            server.enter(request.term());
        }
        server.send(candidate, new Vote(server.term(), granted, false));
    }

    /**
     * A server that has heard from a leader within the minimum election timeout neither votes nor adopts the
     * candidate's term (4.2.3).
     */
    private boolean mayStillHaveALeader() {
        return server.leads()
                || (leaderSeen && server.env.monotonicNanos() - heardNanos < server.options.electionMinNanos());
    }

    /** Allows one vote per term (3.4), and only for a log at least as up-to-date as this server's (3.6.1). */
    private boolean wouldVote(int candidate, RequestVote request) {
        boolean free = request.term() > server.term() || server.vote() == 0 || server.vote() == candidate;
        return free && (server.has(Bug.VOTE_WITHOUT_LOG_CHECK) || isUpToDate(request));
    }

    private boolean isUpToDate(RequestVote request) {
        long last = server.store.lastIndex();
        long lastTerm = server.store.term(last);
        return request.lastTerm() > lastTerm || (request.lastTerm() == lastTerm && request.lastIndex() >= last);
    }

    void answered(int voter, Vote vote) {
        if (!vote.granted()) {
            server.enter(vote.term());
            return;
        }
        boolean ofThisCampaign = vote.preVote()
                ? server.role() == Role.PRE_CANDIDATE && vote.term() == server.term() + 1
                : server.role() == Role.CANDIDATE && vote.term() == server.term();
        if (ofThisCampaign) {
            votes.add(voter);
            counted();
        }
    }

    private boolean counted() {
        if (!server.configuration().quorum(votes::contains)) {
            return false;
        }
        stop(again);
        if (server.role() == Role.PRE_CANDIDATE) {
            campaign(Purpose.VOTE);
        } else {
            stop(timeout);
            server.become(Role.LEADER, server.self());
            server.tell("leads", "leads term " + server.term(), server.self());
            if (!server.diskFull.forThis(server.replication::begin)) {
                // The disk is too full for the new leader's no-op entry.
                server.become(Role.FOLLOWER, 0);
            }
        }
        return true;
    }

    private static void stop(Env.@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
