package dev.faultline.node.paxos;

import dev.faultline.node.machine.LogCommand;
import dev.faultline.node.protocol.Response;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch of client requests that this node proposes for one log slot. */
final class LogProposal {
    final long slot;
    private final long id;
    private final List<PendingRequest> all;
    private @Nullable LogEntry entry;

    /** Whether the last attempt has failed and no retry has started yet. */
    boolean resting;

    LogProposal(long slot, long id, List<PendingRequest> all) {
        this.slot = slot;
        this.id = id;
        this.all = all;
    }

    /**
     * Returns the encoded entry, which is built on first use and never changes afterwards. It returns no bytes if all
     * requests timed out before it was built.
     */
    byte[] entry(long stampNanos) {
        if (entry == null) {
            all.removeIf(PendingRequest::answered);
            if (all.isEmpty()) {
                return RegisterState.NO_VALUE;
            }
            List<byte[]> commands = new ArrayList<>(all.size());
            for (PendingRequest pending : all) {
                commands.add(new LogCommand.Asked(pending.request).stamped(stampNanos));
            }
            entry = new LogEntry(id, commands);
        }
        return entry.toBytes();
    }

    /** Whether an acceptor may have accepted the entry. */
    boolean tried() {
        return entry != null;
    }

    boolean has(PendingRequest pending) {
        return all.contains(pending);
    }

    boolean is(LogEntry chosen) {
        return tried() && chosen.id() == id;
    }

    void answer(List<Response> responses) {
        for (int i = 0; i < all.size(); i++) {
            all.get(i).answer(responses.get(i));
        }
    }

    /** The requests that have no response yet. */
    List<PendingRequest> open() {
        return all.stream().filter(pending -> !pending.answered()).toList();
    }
}
