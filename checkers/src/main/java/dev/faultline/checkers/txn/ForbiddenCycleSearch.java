package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.FIRST;
import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.txn.Isolation.Rule;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntOpenHashSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the cycles that an isolation level forbids. For each strongly connected component, it reports the shortest
 * cycle of each kind that the search finds. From most to least severe, the kinds have only ww edges (G0), ww and wr
 * edges (G1c), one rw edge (G-single), several nonadjacent rw edges (G-nonadjacent), or adjacent ones (G2). A cycle
 * that needs process or real-time order is reported only if it is shorter than those of its kind that do not.
 *
 * <p>{@link ShortestCycle} tries to close each possible first edge into a cycle. The first rounds limit the length, which is
 * cheap even in a large component, and the last round does not. Each round's budget is linear in the component's size.
 */
final class ForbiddenCycleSearch {
    /** The edge visits per round that all components share, in addition to a few for each of their own edges. */
    private static final long STEPS_SHARED = 500_000;

    private static final int STEPS_PER_EDGE = 4;
    private static final int[] LENGTHS = {2, 4, Integer.MAX_VALUE};

    private final Transactions transactions;
    private final DependencyGraph graph;
    private final Isolation level;
    private final AnomalyExplainer explainer;
    private final boolean everyKind;

    /** {@link DependencyGraph#FIRST} if such edges count, else 0. */
    private final int first;

    /** The strongly connected component of each node. */
    private final int[] sccs;

    /** For each component, the budget of one round, and the shortest cycle of each name, most severe first. */
    private final long[] budgets;

    private final List<Map<String, Anomaly>> found = new ArrayList<>();
    private boolean anyFound;
    private boolean missedWrite;
    private boolean exhausted;

    /** A kind of cycle: the kinds of its first edge, and the automaton of a {@link ShortestCycle} for the rest. */
    private record Kind(String name, int begin, int[][] moves) {}

    /**
     * Prepares a search on the cyclic part of the graph.
     *
     * @param everyKind whether to continue after finding a component's most severe kind of cycle
     * @param firsts whether to use {@link DependencyGraph#FIRST} edges, which assume that no update was lost
     */
    ForbiddenCycleSearch(
            Transactions transactions,
            DependencyGraph whole,
            Isolation level,
            AnomalyExplainer.Reasons reasons,
            boolean everyKind,
            boolean firsts) {
        this.transactions = transactions;
        this.graph = whole.core(WW | WR | RW | FIRST | UpdateSerializability.RW_OF_UPDATE | ON | level.order.kind);
        this.level = level;
        this.explainer = new AnomalyExplainer(transactions, level, reasons);
        this.everyKind = everyKind;
        this.first = firsts && !level.rule.losesUpdates() ? FIRST : 0;
        this.sccs = graph.components(-1);
        this.budgets = new long[1 + Arrays.stream(sccs).max().orElse(-1)];
        for (int edge = 0; edge < graph.edges(); edge++) {
            budgets[sccs[graph.from(edge)]] += STEPS_PER_EDGE + STEPS_SHARED / graph.edges();
        }
        for (int scc = 0; scc < budgets.length; scc++) {
            found.add(new LinkedHashMap<>());
        }
    }

    /**
     * Returns the forbidden cycles.
     *
     * @param certain whether such a cycle is known to exist; if so, the search ignores its budget until it finds one
     */
    List<Anomaly> find(boolean certain) {
        searchAll(false);
        if (certain && !anyFound) {
            searchAll(true);
        }
        return found.stream().flatMap(kinds -> kinds.values().stream()).toList();
    }

    /** Whether a cycle with an rw was found, or the search showed that there is none. */
    boolean isComplete() {
        return missedWrite || !exhausted;
    }

    private void searchAll(boolean untilFound) {
        for (int order : level.order.kind == 0 ? new int[] {0} : new int[] {0, level.order.kind}) {
            List<Kind> kinds = kinds(order);
            for (Kind kind : kinds) {
                if (order != 0 && kind.moves().length == 1) {
                    backInTime(kind.begin());
                }
            }
            for (Kind kind : kinds) {
                search(kind, order, untilFound);
            }
        }
    }

    /** The kinds that the level forbids, most severe first. */
    private List<Kind> kinds(int order) {
        Rule rule = level.rule;
        int others = WW | WR | first | order;
        int missing = rule == Rule.UPDATES ? RW | UpdateSerializability.RW_OF_UPDATE : RW;
        List<Kind> kinds = new ArrayList<>();
        kinds.add(new Kind("G0", WW, new int[][] {{WW | order}}));
        if (rule != Rule.WRITES) {
            kinds.add(new Kind("G1c", WR, new int[][] {{WW | WR | order}}));
        }
        if (first != 0) {
            kinds.add(new Kind("G-single-item", FIRST, new int[][] {{others}}));
        }
        if (rule.implies(Rule.SINGLE)) {
            kinds.add(new Kind("G-single-item", missing, new int[][] {{others}}));
        } else if (rule == Rule.PREFIX) {
            kinds.add(new Kind("G-single-item", RW, new int[][] {{WW, WR}, {WW, WR}}));
        }
        if (rule.implies(Rule.PREFIX)) {
            // The states record whether there was one rw or several, and whether another may come next.
            int shuts = rule == Rule.PREFIX ? WW : 0;
            int opens = others & ~shuts;
            int[][] moves = {
                {shuts, opens, 0, 0}, {shuts, opens, RW, 0}, {0, 0, shuts, opens}, {0, 0, RW | shuts, opens}
            };
            kinds.add(new Kind("G-nonadjacent-item", RW, moves));
        }
        if (rule == Rule.ALL) {
            kinds.add(new Kind("G2-item", RW, new int[][] {{0, RW}, {0, others | RW}}));
        } else if (rule == Rule.UPDATES) {
            int again = UpdateSerializability.RW_OF_UPDATE;
            kinds.add(new Kind("G2-item", missing, new int[][] {{others, again}, {0, others | again}}));
        }
        return kinds;
    }

    /**
     * Finds edges whose target completed before their source began. Real-time order closes such an edge into a cycle,
     * but a search could have to follow thousands of nodes to see that.
     */
    private void backInTime(int kinds) {
        boolean[] done = new boolean[budgets.length];
        for (int edge = 0; edge < graph.edges(); edge++) {
            int scc = sccs[graph.from(edge)];
            int from = graph.origin(graph.from(edge));
            int to = graph.origin(graph.to(edge));
            if ((graph.kind(edge) & kinds) != 0
                    && !done[scc]
                    && to < transactions.size()
                    && (everyKind || found.get(scc).isEmpty())
                    && transactions.precedes(to, from, level.order == Order.PROCESS)) {
                done[scc] = true;
                add(new int[] {edge});
            }
        }
    }

    private void search(Kind kind, int order, boolean untilFound) {
        // For each component, the maximum length of a cycle that would improve the result.
        int[] limits = new int[budgets.length];
        boolean needed = false;
        for (int scc = 0; scc < limits.length; scc++) {
            limits[scc] = everyKind || found.get(scc).isEmpty() ? shortest(scc, kind.name()) - 1 : 0;
            needed |= limits[scc] >= 2;
        }
        if (!needed) {
            return;
        }
        int through = ON;
        for (int[] moves : kind.moves()) {
            through |= Arrays.stream(moves).reduce(0, (a, b) -> a | b);
        }
        int[] component = graph.components(kind.begin() | through);
        int[] begins = begins(kind, order, component);
        if (begins.length == 0) {
            return;
        }
        ShortestCycle path = new ShortestCycle(graph, kind.moves(), component);
        boolean whole = true;
        for (int length : LENGTHS) {
            whole = round(path, begins, limits, length, untilFound);
        }
        if (!whole && kind.moves().length == 1 && (kind.begin() & RW) != 0) {
            whole = Arrays.stream(limits).anyMatch(limit -> limit < Integer.MAX_VALUE - 1) || single(kind, through);
        }
        exhausted |= !whole;
    }

    /** The length of the shortest cycle of that kind so far, with or without the order of the level. */
    private int shortest(int scc, String name) {
        int shortest = Integer.MAX_VALUE;
        for (Anomaly anomaly : found.get(scc).values()) {
            shortest = anomaly.name().startsWith(name) ? Math.min(shortest, anomaly.size()) : shortest;
        }
        return shortest;
    }

    /** The edges that can begin a cycle of that kind. {@link LayeredCycleSearch} rules out most in a history of write skews. */
    private int[] begins(Kind kind, int order, int[] component) {
        int others = WW | WR | first | order;
        int[] layers = kind.begin() == RW && !kind.name().equals("G2-item")
                ? LayeredCycleSearch.of(graph, others | RW, level.rule == Rule.PREFIX ? WR : others)
                        .components(-1)
                : new int[0];
        IntArrayList begins = new IntArrayList();
        for (int edge = 0; edge < graph.edges(); edge++) {
            int tail = graph.from(edge);
            int head = graph.to(edge);
            if ((graph.kind(edge) & kind.begin()) != 0
                    && component[tail] >= 0
                    && component[tail] == component[head]
                    && (layers.length == 0 || (layers[2 * tail] >= 0 && layers[2 * tail] == layers[2 * head + 1]))) {
                begins.add(edge);
            }
        }
        return begins.toIntArray();
    }

    /** Closes these edges to cycles of at most that length, and returns whether the budget sufficed. */
    private boolean round(ShortestCycle path, int[] begins, int[] limits, int length, boolean untilFound) {
        long[] left = budgets.clone();
        boolean whole = true;
        for (int edge : begins) {
            int scc = sccs[graph.from(edge)];
            if (limits[scc] < 2) {
                continue;
            }
            if (left[scc] < 0 && (anyFound || !untilFound)) {
                whole = false;
                continue;
            }
            int[] cycle = path.close(edge, Math.min(length, limits[scc]));
            left[scc] -= path.steps();
            if (cycle.length > 0 && (isSimple(cycle) || (untilFound && !anyFound))) {
                limits[scc] = add(cycle).size() - 1;
            }
        }
        return whole;
    }

    /** Searches the whole graph for a cycle with one rw, and returns whether the search was conclusive. */
    private boolean single(Kind kind, int through) {
        try {
            int[] cycle = SingleEdgeCycleSearch.cycle(graph, kind.begin(), through);
            if (cycle.length > 0) {
                add(cycle);
            }
            return cycle.length > 0 || graph.isAcyclic(through);
        } catch (Undecided e) {
            return false;
        }
    }

    private boolean isSimple(int[] cycle) {
        IntOpenHashSet seen = new IntOpenHashSet();
        for (int edge : cycle) {
            if (graph.kind(edge) != ON && !seen.add(graph.from(edge))) {
                return false;
            }
        }
        return true;
    }

    private Anomaly add(int[] cycle) {
        Anomaly anomaly = explainer.cycle(graph, cycle);
        int scc = sccs[graph.from(cycle[0])];
        if (anomaly.size()
                < shortest(scc, anomaly.name().replace("-process", "").replace("-realtime", ""))) {
            if (!everyKind) {
                found.get(scc).clear();
            }
            found.get(scc).put(anomaly.name(), anomaly);
        }
        anyFound = true;
        missedWrite |= (graph.kind(cycle[0]) & (WW | WR)) == 0;
        return anomaly;
    }
}
