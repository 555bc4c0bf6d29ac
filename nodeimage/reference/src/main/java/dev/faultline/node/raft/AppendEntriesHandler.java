package dev.faultline.node.raft;

import dev.faultline.node.Bug;
import dev.faultline.node.raft.Message.AppendEntries;
import dev.faultline.node.raft.Message.Appended;
import java.util.List;

/** The follower's handling of AppendEntries (3.5, figure 3.1). */
record AppendEntriesHandler(Server server) {
    void received(int leader, AppendEntries message) {
        if (message.term() < server.term()) {
            server.send(leader, new Appended(server.term(), false, 0, message.prevIndex(), 0));
            return;
        }
        if (!follows(leader, message.term())) {
            return;
        }
        if (!matches(message)) {
            refuse(leader, message);
            return;
        }
        long matched = adopt(message);
        server.sync();
        server.send(leader, new Appended(message.term(), true, matched, message.prevIndex(), message.round()));
        server.committedTo(Math.min(message.commit(), matched));
        server.applier.compare(leader, message.checkedIndex(), message.digest());
    }

    /** Follows the leader of the current or a later term (3.4). A leader never follows another in its own term. */
    boolean follows(int leader, long term) {
        server.enter(term);
        if (server.leads()) {
            server.broken("two leaders of term " + term + ": " + server.self() + " and " + leader);
            return false;
        }
        server.become(Role.FOLLOWER, leader);
        server.election.onLeaderContact();
        return true;
    }

    /** The consistency check (3.5). Compacted entries are committed, so they always match. */
    private boolean matches(AppendEntries message) {
        long prev = message.prevIndex();
        return prev < server.store.firstIndex()
                || (prev <= server.store.lastIndex() && server.store.term(prev) == message.prevTerm());
    }

    /** Rejects the request, with a hint that lets the leader skip the whole conflicting term (3.5). */
    private void refuse(int leader, AppendEntries message) {
        RaftStore store = server.store;
        long hint = store.lastIndex();
        if (message.prevIndex() <= hint) {
            hint = message.prevIndex() - 1;
            long conflicting = store.term(message.prevIndex());
            while (hint >= store.firstIndex() && hint > server.commit() && store.term(hint) == conflicting) {
                hint--;
            }
        }
        server.send(leader, new Appended(message.term(), false, hint, message.prevIndex(), message.round()));
    }

    /**
     * Appends missing entries and replaces conflicting ones.
     *
     * @return the index up to which the log is known to match the leader's: the message's last index, or less if the
     *     disk is full
     */
    private long adopt(AppendEntries message) {
        List<Entry> entries = message.entries();
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            List<Entry> rest = entries.subList(i, entries.size());
            if (entry.index() > server.store.lastIndex()) {
                return keeps(() -> server.append(List.copyOf(rest)), message, entry);
            }
            if (entry.index() >= server.store.firstIndex() && server.store.term(entry.index()) != entry.term()) {
                if (server.has(Bug.LOG_NOT_TRUNCATED)) {
                    continue;
                }
                return keeps(() -> replaceFrom(entry.index(), List.copyOf(rest)), message, entry);
            }
        }
        return message.lastIndex();
    }

    private long keeps(Runnable step, AppendEntries message, Entry first) {
        return server.diskFull.forThis(step) ? message.lastIndex() : first.index() - 1;
    }

    private void replaceFrom(long index, List<Entry> entries) {
        if (index <= server.commit()) {
            server.broken("the leader of term " + server.term() + " has another entry at committed index " + index);
        }
        server.store.truncateFrom(index);
        server.wrote();
        server.configurations.truncatedFrom(index);
        server.append(entries);
    }
}
