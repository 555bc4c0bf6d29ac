package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Searches for an order of the unobserved appends that satisfies an isolation level; there may be only one. The guess
 * of {@link AppendOrderGuess} almost always works. Otherwise the search enumerates the orders of the lists involved in a
 * forbidden cycle, and adds further lists as they become involved. If these lists alone have no valid order, ordering
 * the others cannot help.
 */
final class AppendOrderSearch {
    private static final int SWAPS_MAX = 60;

    private final ListVersionOrders lists;
    private final DependencyGraph graph;
    private final int dependencies;
    private final Predicate<DependencyGraph> isKept;
    private final List<Integer> keys = new ArrayList<>();
    private long left;

    /**
     * Prepares the search.
     *
     * @param graph the known dependencies, which satisfy the level
     * @param dependencies the kinds of edge that may occur any number of times in a forbidden cycle
     * @param isKept tests whether a graph satisfies the level
     * @param stepsMax the maximum total number of edges to examine
     */
    AppendOrderSearch(
            ListVersionOrders lists,
            DependencyGraph graph,
            int dependencies,
            Predicate<DependencyGraph> isKept,
            long stepsMax) {
        this.lists = lists;
        this.graph = graph;
        this.dependencies = dependencies;
        this.isKept = isKept;
        this.left = stepsMax;
        for (int key = 0; key < lists.transactions.keys(); key++) {
            if (lists.unread(key).length > 1) {
                keys.add(key);
            }
        }
    }

    /**
     * Returns the keys for which no order satisfies the level, or an empty list if some order does.
     *
     * @throws Undecided if there are too many orders
     */
    List<Integer> impossible() {
        if (keys.isEmpty()) {
            return List.of();
        }
        AppendOrderGuess likely = new AppendOrderGuess(lists, graph, dependencies);
        Map<Integer, int[]> guess = likely.guess(keys);
        for (int swaps = 0; swaps <= SWAPS_MAX; swaps++) {
            DependencyGraph ordered = ordered(guess);
            if (isKept.test(ordered)) {
                return List.of();
            }
            if (!likely.repair(guess, ordered)) {
                break;
            }
        }
        List<Integer> involved = new ArrayList<>();
        Map<Integer, int[]> chosen = new HashMap<>();
        while (true) {
            Map<Integer, int[]> all = new LinkedHashMap<>(guess);
            all.putAll(chosen);
            if (!involved.isEmpty() && isKept(all)) {
                return List.of();
            }
            involved.add(another(all, involved));
            chosen.clear();
            if (!choose(involved, 0, chosen)) {
                return involved;
            }
        }
    }

    private DependencyGraph ordered(Map<Integer, int[]> orders) {
        DependencyGraph more = new DependencyGraph(graph.nodes());
        for (int edge = 0; edge < graph.edges(); edge++) {
            more.add(graph.from(edge), graph.to(edge), graph.kind(edge), graph.cause(edge));
        }
        orders.values().forEach(order -> {
            for (int i = 1; i < order.length; i++) {
                more.add(order[i - 1], order[i], WW, ListDependencies.NONE);
            }
        });
        left -= graph.edges();
        if (left < 0) {
            throw new Undecided("appends that no read observed have too many possible orders to search");
        }
        return more.freeze();
    }

    private boolean isKept(Map<Integer, int[]> orders) {
        return isKept.test(ordered(orders));
    }

    /** Returns a list that is not yet involved and whose order adds an edge to a strongly connected component. */
    private int another(Map<Integer, int[]> all, List<Integer> involved) {
        int[] sccs = ordered(all).components(WW | WR | RW | ON | DependencyGraph.PROCESS | DependencyGraph.REALTIME);
        for (int key : keys) {
            int[] order = all.getOrDefault(key, new int[0]);
            for (int i = 1; i < order.length && !involved.contains(key); i++) {
                if (sccs[order[i]] >= 0 && sccs[order[i]] == sccs[order[i - 1]]) {
                    return key;
                }
            }
        }
        throw new IllegalStateException("a contradiction that no order takes part in");
    }

    /** Orders the involved lists from index {@code from} on, by backtracking. Returns whether the level can hold. */
    private boolean choose(List<Integer> involved, int from, Map<Integer, int[]> chosen) {
        if (from == involved.size()) {
            return true;
        }
        return permute(involved, from, chosen, lists.unread(involved.get(from)).clone(), 0);
    }

    private boolean permute(List<Integer> involved, int from, Map<Integer, int[]> chosen, int[] order, int fixed) {
        chosen.put(involved.get(from), Arrays.copyOf(order, fixed));
        if (fixed > 1 && !isKept(chosen)) {
            chosen.remove(involved.get(from));
            return false;
        }
        if (fixed == order.length && choose(involved, from + 1, chosen)) {
            return true;
        }
        for (int i = fixed; i < order.length; i++) {
            swap(order, fixed, i);
            if (permute(involved, from, chosen, order, fixed + 1)) {
                return true;
            }
            swap(order, fixed, i);
        }
        chosen.remove(involved.get(from));
        return false;
    }

    private static void swap(int[] order, int a, int b) {
        int other = order[a];
        order[a] = order[b];
        order[b] = other;
    }
}
