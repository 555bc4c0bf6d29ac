package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.RW;

import dev.faultline.checkers.history.Transactions;

/**
 * Relabels a dependency graph for update serializability. Each read-only transaction must fit into some serial order of
 * the writing transactions, but different ones may use different orders. So its rw edges must not lead back to it
 * through writing transactions. To check this, the rw edges of writing transactions get a kind of their own.
 */
final class UpdateSerializability {
    /** An rw of a transaction that writes. */
    static final int RW_OF_UPDATE = 128;

    private UpdateSerializability() {}

    static DependencyGraph of(Transactions transactions, DependencyGraph graph) {
        boolean[] writes = new boolean[graph.nodes()];
        for (int node = 0; node < graph.nodes() && graph.origin(node) < transactions.size(); node++) {
            int transaction = graph.origin(node);
            for (int step = transactions.first(transaction); step < transactions.first(transaction + 1); step++) {
                writes[node] |= transactions.kind(step) == Transactions.APPEND;
            }
        }
        return graph.withKinds(
                edge -> graph.kind(edge) == RW && writes[graph.from(edge)] ? RW_OF_UPDATE : graph.kind(edge));
    }
}
