package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;

/**
 * Finds the cycles in which every rw edge directly follows an edge of certain kinds, by building a two-layer graph that
 * has exactly those cycles. Node n becomes 2n, which is entered by such edges and may be left by an rw edge, and 2n +
 * 1, which is entered by all other edges and may not. An ordinary cycle search then takes linear time, however many rw
 * edges a cycle has.
 *
 * <p>Snapshot isolation forbids cycles without adjacent rw edges (Cerone and Gotsman 2016). Prefix consistency forbids
 * those in which every rw edge follows a wr edge. The cause of each new edge is the number of the original edge.
 */
final class LayeredCycleSearch {
    private LayeredCycleSearch() {}

    /** Builds the layers from the edges in {@code kinds}. An rw edge may follow only those in {@code beforeRw}. */
    static DependencyGraph of(DependencyGraph graph, int kinds, int beforeRw) {
        DependencyGraph layers = new DependencyGraph(2 * graph.nodes());
        for (int edge = 0; edge < graph.edges(); edge++) {
            int open = 2 * graph.from(edge);
            int target = 2 * graph.to(edge);
            int kind = graph.kind(edge);
            if ((kind & (kinds | ON)) == 0) {
                continue;
            }
            if (kind == RW) {
                layers.add(open, target + 1, kind, edge);
            } else if (kind == ON) {
                layers.add(open, target, kind, edge);
                layers.add(open + 1, target + 1, kind, edge);
            } else {
                int end = (kind & beforeRw) != 0 ? target : target + 1;
                layers.add(open, end, kind, edge);
                layers.add(open + 1, end, kind, edge);
            }
        }
        return layers.freeze();
    }
}
