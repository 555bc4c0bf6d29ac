package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.Env;
import dev.faultline.node.StorageException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server (figure 3.1) and its components, which implement the protocol's rules. They share the term,
 * vote, role and commit index here, and the invariant that state is durable before it is acknowledged.
 */
final class Server {
    final Env env;
    final RaftStore store;
    final RaftOptions options;
    final Listener listener;
    final ConfigurationHistory configurations;
    final Applier applier;
    final Election election;
    final Replication replication;
    final AppendEntriesHandler followerLog;
    final Snapshots snapshots;
    final ReadIndex readIndex;
    final LeaseReads lease;
    final LeadershipTransfer transfer;
    final JointConsensus membership;
    final DiskFullHandler diskFull;
    private final Sender sender;

    private long term;
    private int vote;
    private Role role = Role.FOLLOWER;
    private int leader;
    private long commit;
    private boolean unsynced;
    private @Nullable Configuration alone;

    Server(Env env, RaftStore store, StateMachine machine, RaftOptions options, Listener listener, Sender sender) {
        this.env = env;
        this.store = store;
        this.options = options;
        this.listener = listener;
        this.sender = sender;
        configurations = new ConfigurationHistory(env);
        applier = new Applier(this, machine);
        election = new Election(this);
        replication = new Replication(this);
        followerLog = new AppendEntriesHandler(this);
        snapshots = new Snapshots(this);
        readIndex = new ReadIndex(this);
        lease = new LeaseReads(this);
        transfer = new LeadershipTransfer(this);
        membership = new JointConsensus(this);
        diskFull = new DiskFullHandler(this);
    }

    void start(Configuration initial) {
        HardState remembered = store.hardState();
        term = remembered.term();
        vote = has(Bug.VOTE_FORGOTTEN) ? 0 : remembered.vote();
        commit = snapshots.restart(initial);
        election.start();
    }

    int self() {
        return env.self();
    }

    long term() {
        return term;
    }

    int vote() {
        return vote;
    }

    Role role() {
        return role;
    }

    int leader() {
        return leader;
    }

    long commit() {
        return commit;
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    Configuration configuration() {
        return alone != null ? alone : configurations.latest();
    }

    /** For a seeded bug: from now on this server takes itself for the only member. */
    void bootstrapAlone() {
        alone = Configuration.of(new TreeMap<>(Map.of(self(), "")));
    }

    /** Handles a violated Raft invariant. It throws unless a seeded bug is on, whose effect clients should see. */
    void broken(String what) {
        if (options.bugs().isEmpty()) {
            throw new IllegalStateException(what);
        }
        tell("broken", what, 0);
    }

    boolean has(Bug bug) {
        return options.has(bug);
    }

    /**
     * Adopts a later term and becomes a follower (3.3). Durable on return.
     *
     * @throws StorageException if the disk is full; the term is then unchanged, but a leader still steps down
     */
    void enter(long seen) {
        if (seen > term) {
            enter(seen, 0);
        }
    }

    /** Sets the term and vote. They are durable on return, before any message of that term is sent. */
    void enter(long newTerm, int newVote) {
        boolean later = newTerm > term;
        if (!later && newVote == vote) {
            return;
        }
        keep(new HardState(newTerm, newVote));
        term = newTerm;
        vote = newVote;
        if (later) {
            become(Role.FOLLOWER, 0);
        }
    }

    private void keep(HardState next) {
        if (has(Bug.TERM_NOT_PERSISTED)) {
            return;
        }
        try {
            store.save(next);
        } catch (StorageException e) {
            if (e.full() && leads()) {
                // A later term exists, so step down even though it cannot be persisted.
                become(Role.FOLLOWER, 0);
            }
            throw e;
        }
        diskFull.found();
    }

    void become(Role newRole, int newLeader) {
        if (role == newRole && leader == newLeader) {
            return;
        }
        boolean steppedDown = leads() && newRole != Role.LEADER;
        role = newRole;
        leader = newLeader;
        if (steppedDown) {
            tell("steps-down", "no longer leads", 0);
            replication.end();
            readIndex.end();
            transfer.reset();
            membership.end();
            applier.lostAll();
            election.restartTimer();
        }
        if (newRole == Role.FOLLOWER && newLeader != 0) {
            tell("follows", "follows " + newLeader, newLeader);
        }
        listener.roleChanged(role, term, leader);
    }

    void committedTo(long index) {
        if (index > commit) {
            commit = index;
            applier.apply();
        }
    }

    /** Records that the leader's snapshot has replaced the state and the log up to {@code index}. */
    void installedTo(long index) {
        commit = index;
    }

    /** Adds entries to the log; not durable before {@link #sync}. */
    void append(List<Entry> entries) {
        store.append(entries);
        wrote();
        diskFull.found();
        entries.forEach(configurations::appended);
    }

    /** The log was written; it is not durable before {@link #sync}. */
    void wrote() {
        unsynced = true;
    }

    void sync() {
        if (unsynced) {
            if (!has(Bug.FSYNC_SKIPPED)) {
                store.sync();
            }
            unsynced = false;
        }
    }

    void send(int peer, Message message) {
        sender.send(peer, MessageCodec.encode(message));
    }

    void tell(String kind, String detail, int subject) {
        env.tell(new Env.Event(kind, detail, subject, term));
    }
}
