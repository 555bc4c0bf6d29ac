package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.FIRST;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Transactions;
import java.util.function.IntPredicate;

/**
 * Builds the dependency graph of list-append transactions, whose size is linear in the number of steps. A ww edge links
 * consecutive appends, a wr edge links the append of a read's last element to the read, and an rw edge links a read to
 * the next append. An edge's cause is the step of its target, or for rw the read. A read of the longest known list
 * precedes all unobserved appends; a chain of auxiliary nodes represents this with about one edge per read.
 */
final class ListDependencies {
    /** The cause of an edge that corresponds to no step. */
    static final int NONE = -1;

    private final ListVersionOrders lists;
    private final Transactions transactions;
    private final DependencyGraph graph;

    private final FanOutEdges fans;
    private final IntPredicate wanted;

    private ListDependencies(ListVersionOrders lists, int order, IntPredicate wanted) {
        this.wanted = wanted;
        this.lists = lists;
        this.transactions = lists.transactions;
        int edges = 0;
        for (int transaction = 0; transaction < transactions.size(); transaction++) {
            int steps = transactions.first(transaction + 1) - transactions.first(transaction);
            edges += wanted.test(transaction) ? steps + steps / 2 + (order == 0 ? 0 : 3) : 0;
        }
        this.graph = new DependencyGraph(transactions.size(), edges);
        this.fans = new FanOutEdges(graph, transactions.keys());
    }

    /**
     * Builds the graph.
     *
     * @param order {@link DependencyGraph#PROCESS} or {@link DependencyGraph#REALTIME} to add those edges, or 0
     * @param wanted the transactions whose mutual edges are needed; other edges may be omitted
     */
    static DependencyGraph of(ListVersionOrders lists, int order, IntPredicate wanted) {
        ListDependencies dependencies = new ListDependencies(lists, order, wanted);
        Transactions transactions = lists.transactions;
        for (int key = 0; key < transactions.keys(); key++) {
            dependencies.appends(key);
        }
        for (int step = 0; step < transactions.steps(); step++) {
            if (transactions.kind(step) == Transactions.READ && wanted.test(lists.owner(step))) {
                dependencies.read(step);
            }
        }
        new PrecedenceEdges(dependencies.graph, transactions, wanted.and(lists::happened), node -> node, node -> node)
                .addTransitive(order);
        return dependencies.graph.freeze();
    }

    private void appends(int key) {
        int last = NONE;
        for (int i = lists.next(key, 0); i < lists.length(key); i = lists.next(key, i + 1)) {
            int writer = lists.writer(key, i);
            if (last != NONE && wanted.test(last)) {
                graph.add(last, writer, WW, lists.version(key, i));
            }
            last = writer;
        }
        int[] unread = lists.unread(key);
        for (int i = 0; last != NONE && i < unread.length; i++) {
            graph.add(last, unread[i], WW, NONE);
        }
    }

    private void read(int step) {
        int key = transactions.key(step);
        int reader = lists.owner(step);
        int foreign = lists.foreign(step);
        int source = lists.source(step, foreign);
        if (source != ListVersionOrders.NO_STEP) {
            graph.add(source, reader, WR, step);
        }
        if (lists.diverges(step)) {
            return;
        }
        int next = lists.next(key, foreign);
        if (next < lists.length(key)) {
            graph.add(reader, lists.writer(key, next), RW, step);
            return;
        }
        int[] unread = lists.unread(key);
        fans.add(reader, key, unread, RW, step);
        int update = lists.update(step);
        if (update != ListVersionOrders.NO_STEP
                && lists.place(update) == Integer.MAX_VALUE
                && !lists.diverges(update)) {
            fans.add(reader, key, unread, FIRST, step);
        }
    }
}
