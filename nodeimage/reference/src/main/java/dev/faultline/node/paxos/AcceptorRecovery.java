package dev.faultline.node.paxos;

import dev.faultline.node.part.Port;
import dev.faultline.node.wire.ByteReader;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Rebuilds the acceptor state of an initial member that rejoins without its disk. Before it votes, it needs each
 * register's highest promise and latest value from all other acceptors. A majority is not enough: this node could copy
 * a value that an unheard acceptor has superseded, and so form a majority that never existed. A {@link QuorumRead} would
 * then treat that value as chosen.
 */
final class AcceptorRecovery {
    private final Port port;
    private final long id;
    private final SortedSet<Integer> silent;
    private final Acceptor merged = new Acceptor();

    AcceptorRecovery(Port port, SortedSet<Integer> initialMembers) {
        this.port = port;
        id = port.env().random().nextLong() >>> 2;
        silent = new TreeSet<>(initialMembers);
        silent.remove(port.env().self());
    }

    /** Queries the acceptors that have not responded, and returns whether there are any. */
    boolean querySilent() {
        port.send(silent, new RegisterMessage.Recall(id).encode());
        return !silent.isEmpty();
    }

    void take(int peer, RegisterMessage.Recalled answer) {
        if (answer.id() == id && silent.contains(peer)) {
            Acceptor other = new Acceptor();
            other.load(new ByteReader(answer.acceptor()));
            merged.merge(other);
            silent.remove(peer);
        }
    }

    /** The merged state of the acceptors that have responded. */
    Acceptor merged() {
        return merged;
    }
}
