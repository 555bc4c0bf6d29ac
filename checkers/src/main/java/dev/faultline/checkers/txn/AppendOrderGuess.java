package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.RW;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Guesses the order of unobserved appends; for a snapshot database the guess is almost always right. Each transaction
 * has a start node and a commit node, which the known dependencies connect. These are sorted topologically, preferring
 * the order of completion, and the writers of each list are then ordered by their start nodes. A remaining cycle
 * usually means that two adjacent writers are in the wrong order, so they are swapped.
 *
 * @param dependencies the kinds of edge that an rw edge may follow
 */
record AppendOrderGuess(ListVersionOrders lists, DependencyGraph graph, int dependencies) {
    /** Returns, for each list, the writers of its unobserved appends in their likely order. */
    Map<Integer, int[]> guess(List<Integer> keys) {
        int[] place = places();
        Map<Integer, int[]> orders = new LinkedHashMap<>();
        for (int key : keys) {
            orders.put(
                    key,
                    Arrays.stream(lists.unread(key))
                            .boxed()
                            .sorted(Comparator.comparingInt(writer -> place[2 * writer]))
                            .mapToInt(Integer::intValue)
                            .toArray());
        }
        return orders;
    }

    /** Returns the topological position of each start node and commit node in the two-layer graph. */
    private int[] places() {
        DependencyGraph layers = LayeredCycleSearch.of(graph, dependencies | RW, dependencies);
        DependencyGraph before = new DependencyGraph(layers.nodes());
        for (int edge = 0; edge < layers.edges(); edge++) {
            before.add(layers.to(edge), layers.from(edge), RW, edge);
        }
        int size = lists.transactions.size();
        for (int transaction = 0; transaction < size; transaction++) {
            before.add(2 * transaction + 1, 2 * transaction, RW, ListDependencies.NONE);
        }
        before.freeze();
        int[] place = new int[before.nodes()];
        int[] next = new int[before.nodes()];
        IntArrayList path = new IntArrayList();
        int put = 0;
        for (int transaction : byEnd(size)) {
            path.push(2 * transaction + 1);
            while (!path.isEmpty()) {
                int node = path.topInt();
                int edge = before.first(node) + next[node]++;
                if (edge < before.first(node + 1)) {
                    if (next[before.to(edge)] == 0) {
                        path.push(before.to(edge));
                    }
                } else {
                    path.popInt();
                    place[node] = place[node] == 0 ? ++put : place[node];
                }
            }
        }
        return place;
    }

    private int[] byEnd(int size) {
        long[] ends = new long[size];
        for (int transaction = 0; transaction < size; transaction++) {
            ends[transaction] = ((long) lists.transactions.completed(transaction) << 32) | transaction;
        }
        Arrays.sort(ends);
        return Arrays.stream(ends).mapToInt(end -> (int) end).toArray();
    }

    /**
     * Swaps one pair of adjacent writers in each strongly connected component.
     *
     * @param ordered the graph with the edges of these orders
     * @return whether any pair was swapped
     */
    boolean repair(Map<Integer, int[]> orders, DependencyGraph ordered) {
        int[] sccs =
                LayeredCycleSearch.of(ordered, dependencies | RW, dependencies).components(-1);
        boolean[] done = new boolean[1 + Arrays.stream(sccs).max().orElse(0)];
        boolean any = false;
        for (int[] order : orders.values()) {
            for (int i = 1; i < order.length; i++) {
                int scc = common(sccs, order[i - 1], order[i]);
                if (scc >= 0 && !done[scc]) {
                    done[scc] = true;
                    any = true;
                    int other = order[i];
                    order[i] = order[i - 1];
                    order[i - 1] = other;
                    i++;
                }
            }
        }
        return any;
    }

    private static int common(int[] sccs, int first, int second) {
        for (int a = 2 * first; a <= 2 * first + 1; a++) {
            for (int b = 2 * second; b <= 2 * second + 1; b++) {
                if (sccs[a] >= 0 && sccs[a] == sccs[b]) {
                    return sccs[a];
                }
            }
        }
        return -1;
    }
}
