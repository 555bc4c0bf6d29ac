package dev.faultline.checkers.txn;

/** A dependency graph under construction. */
interface GraphBuilder {
    /** Adds an auxiliary node and returns its number. */
    int node();

    /**
     * Adds an edge. Self-loops are ignored, because the order within a transaction is not a dependency.
     *
     * @param kind one of the kinds in {@link DependencyGraph}
     * @param cause a number from which the caller can later explain the edge
     */
    void add(int source, int target, int kind, int cause);
}
