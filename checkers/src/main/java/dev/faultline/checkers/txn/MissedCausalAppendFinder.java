package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;

import dev.faultline.checkers.history.Transactions;
import java.util.List;

/**
 * Finds transactions that missed an append in their causal past, the transitive closure of the reads-from relation.
 *
 * <p>Write-write edges carry no causality, because a transaction can append to a list without reading it. So a read
 * must precede every later append to its list, not only the next one. To keep the graph small, each append has a node
 * with edges to its transaction and to the next append's node. Each transaction has one node as a reader and one as a
 * writer, so that its own appends do not count as missed.
 */
final class MissedCausalAppendFinder {
    private MissedCausalAppendFinder() {}

    /**
     * Returns at most one anomaly.
     *
     * @param level a level with {@link Isolation.Rule#CAUSAL}; with sessions, a transaction must also observe the
     *     earlier transactions of its process
     */
    static List<Anomaly> of(ListVersionOrders lists, Isolation level) {
        Transactions transactions = lists.transactions;
        int size = transactions.size();
        DependencyGraph graph = new DependencyGraph(2 * size);
        for (int transaction = 0; transaction < size; transaction++) {
            graph.add(transaction, size + transaction, ON, ListDependencies.NONE);
        }
        int[] appends = new int[transactions.keys()];
        for (int key = 0; key < appends.length; key++) {
            appends[key] = graph.nodes();
            int length = lists.length(key);
            int[] unread = lists.unread(key);
            for (int i = 0; i < length + unread.length; i++) {
                int node = graph.node();
                int writer = i < length ? lists.writer(key, i) : unread[i - length];
                if (writer != ListVersionOrders.NO_STEP) {
                    graph.add(node, size + writer, ON, ListDependencies.NONE);
                }
                if (i > 0) {
                    graph.add(node - 1, node, ON, ListDependencies.NONE);
                }
            }
        }
        for (int step = 0; step < transactions.steps(); step++) {
            if (transactions.kind(step) != Transactions.READ) {
                continue;
            }
            int key = transactions.key(step);
            int source = lists.source(step, lists.foreign(step));
            if (source != ListVersionOrders.NO_STEP) {
                graph.add(size + source, lists.owner(step), WR, step);
            }
            int next = lists.size(step);
            if (!lists.diverges(step) && next < lists.length(key) + lists.unread(key).length) {
                graph.add(lists.owner(step), appends[key] + next, RW, step);
            }
        }
        new PrecedenceEdges(graph, transactions, lists::happened, node -> node, node -> size + node)
                .add(level.order.kind);
        int[] cycle = SingleEdgeCycleSearch.cycle(graph.freeze(), RW, WR | ON | level.order.kind);
        if (cycle.length == 0) {
            return List.of();
        }
        return List.of(new AnomalyExplainer(transactions, level, new ListEdgeExplainer(lists))
                .cycle(graph, cycle, node -> node < 2 * size ? node % size : -1));
    }
}
