package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.raft.Entry.Kind;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes by joint consensus (chapter 4). New voters first catch up as learners (4.2.1). The leader then
 * commits Cold,new followed by Cnew (4.3). Any leader that finds a committed Cold,new continues with Cnew.
 */
final class JointConsensus {
    /** How many election timeouts new servers have to catch up. */
    private static final int GIVE_UP = 20;

    private final Server server;
    private @Nullable ChangeMembers target;
    private final TreeMap<Integer, CatchUpTracker> catchingUp = new TreeMap<>();

    JointConsensus(Server server) {
        this.server = server;
    }

    Change change(ChangeMembers wanted) {
        Configuration now = server.configuration();
        if (!server.leads()) {
            return Change.NOT_LEADER;
        }
        if (wanted.voters().isEmpty()) {
            return Change.INVALID;
        }
        if (server.has(Bug.MEMBERSHIP_CHANGED_BY_TWO)) {
            append(Configuration.of(wanted));
            return server.leads() ? Change.ACCEPTED : Change.NOT_LEADER;
        }
        if (target != null || now.joint() || !settled()) {
            return Change.BUSY;
        }
        if (wanted.equals(ChangeMembers.from(now))) {
            return Change.DONE;
        }
        begin(now, wanted);
        return server.leads() ? Change.ACCEPTED : Change.NOT_LEADER;
    }

    /** The latest configuration is committed, and so is an entry of this term (4.1). */
    private boolean settled() {
        return server.replication.knowsWhatIsCommitted() && server.configurations.latestIndex() <= server.commit();
    }

    private void begin(Configuration now, ChangeMembers wanted) {
        target = wanted;
        SortedMap<Integer, String> learners = new TreeMap<>(now.addresses(now.learners()));
        wanted.voters().forEach((id, address) -> {
            if (!now.votes(id)) {
                learners.put(id, address);
                catchingUp.put(id, new CatchUpTracker(server));
            }
        });
        ChangeMembers first = new ChangeMembers(now.addresses(now.voters()), learners);
        if (first.equals(ChangeMembers.from(now))) {
            proceed();
        } else {
            append(Configuration.of(first));
        }
        server.env.after(GIVE_UP * server.options.electionMaxNanos(), () -> giveUp(wanted));
        // Existing learners may be up to date already, so no response would report their progress.
        List.copyOf(server.replication.followers()).forEach(this::caughtUp);
    }

    private void giveUp(ChangeMembers wanted) {
        if (target == wanted) {
            server.tell("configuration", "a new server does not catch up; the change is given up", 0);
            end();
        }
    }

    /** Continues an unfinished change once a new leader knows the commit index. */
    void resume() {
        Configuration now = server.configuration();
        if (server.leads() && now.joint() && settled()) {
            append(now.settled());
        }
    }

    /** Appends a configuration, or steps down if the disk is full, so that the next leader finishes the change. */
    private void append(Configuration configuration) {
        if (!server.diskFull.forThis(() -> server.replication.append(Kind.CONFIGURATION, configuration.encode()))) {
            server.become(Role.FOLLOWER, 0);
            return;
        }
        server.tell("configuration", "members from here on: " + configuration, 0);
    }

    /** Handles an advance of a follower's match index. */
    void caughtUp(FollowerProgress follower) {
        CatchUpTracker learner = catchingUp.get(follower.id);
        if (learner == null) {
            return;
        }
        switch (learner.reached(follower.matchIndex)) {
            case GOES_ON -> {}
            case DONE -> {
                catchingUp.remove(follower.id);
                proceed();
            }
            case TOO_SLOW -> {
                if (target != null) {
                    giveUp(target);
                }
            }
        }
    }

    private void proceed() {
        ChangeMembers wanted = target;
        if (wanted == null || !catchingUp.isEmpty() || !settled()) {
            return;
        }
        target = null;
        Configuration now = server.configuration();
        boolean sameVoters = wanted.voters().keySet().equals(now.voters());
        append(sameVoters ? Configuration.of(wanted) : now.jointWith(wanted));
    }

    /** A configuration is committed and applied here. */
    void committed(long index, Configuration configuration) {
        server.listener.membershipChanged(configuration);
        if (!server.leads() || index != server.configurations.latestIndex()) {
            return;
        }
        if (configuration.joint()) {
            append(configuration.settled());
        } else if (!configuration.voters().contains(server.self())) {
            // A removed leader serves until Cnew commits, without counting itself in majorities (4.2.2).
            server.replication.beginRound();
            server.become(Role.FOLLOWER, 0);
        } else {
            proceed();
        }
    }

    void end() {
        target = null;
        catchingUp.clear();
    }
}
