package dev.faultline.node.leader;

import dev.faultline.node.Bug;
import dev.faultline.node.machine.ReplicatedMachine;
import dev.faultline.node.protocol.Response;
import dev.faultline.node.raft.Entry;
import dev.faultline.node.raft.RaftStore;
import java.util.Set;

/**
 * The speculative state of a leader under asynchronous replication. It includes every entry in the leader's log,
 * committed or not. If the leader is deposed, those entries may be discarded, and acknowledged writes are lost.
 */
final class SpeculativeState {
    private static final int BATCH_BYTES = 1 << 20;

    private final ReplicatedMachine machine;

    /**
     * Builds the state at the start of a leader's term.
     *
     * @param committed the state machine with the first {@code applied} entries applied
     */
    SpeculativeState(Set<Bug> bugs, ReplicatedMachine committed, long applied, RaftStore log) {
        machine = new ReplicatedMachine(bugs);
        machine.restore(committed.snapshot());
        long next = applied + 1;
        while (next <= log.lastIndex()) {
            for (Entry entry : log.entries(next, BATCH_BYTES)) {
                if (entry.kind() == Entry.Kind.COMMAND) {
                    machine.apply(entry.index(), entry.data());
                }
                next = entry.index() + 1;
            }
        }
    }

    /** Performs an entry that was just added to the log. */
    Response apply(long index, byte[] command) {
        return Response.of(machine.apply(index, command));
    }

    ReplicatedMachine machine() {
        return machine;
    }
}
