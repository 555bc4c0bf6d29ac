package dev.faultline.node.leader;

import dev.faultline.node.protocol.Response;
import dev.faultline.node.raft.Proposal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * This node's pending proposals. Even after a loss of leadership, the outcome is known once an entry is applied at the
 * proposal's index. The proposal took effect if and only if that entry has the same term.
 */
final class PendingProposals {
    private static final Outcome REPLACED = new Outcome.NotServed("another leader's entry took its place");

    private final TreeMap<Long, Waiting> waiting = new TreeMap<>();

    private record Waiting(long term, Consumer<Outcome> then) {}

    void await(Proposal proposal, Consumer<Outcome> then) {
        Waiting before = waiting.put(proposal.index(), new Waiting(proposal.term(), then));
        if (before != null) {
            // A proposal from an earlier term was truncated from this log, but another node may still commit it.
            before.then.accept(new Outcome.Lost("another leader's entry took its place, which is not committed"));
        }
    }

    void applied(long index, long term, byte[] result) {
        Waiting here = waiting.remove(index);
        if (here != null) {
            here.then.accept(here.term == term ? new Outcome.Final(Response.of(result)) : REPLACED);
        }
        passOver(index);
    }

    /** Reports an unknown outcome for skipped indexes. Snapshots, no-ops and configurations deliver no result here. */
    private void passOver(long index) {
        while (!waiting.isEmpty() && waiting.firstKey() < index) {
            Map.Entry<Long, Waiting> passed = waiting.pollFirstEntry();
            passed.getValue().then.accept(new Outcome.Lost("a snapshot took the place of what became of it"));
        }
    }
}
