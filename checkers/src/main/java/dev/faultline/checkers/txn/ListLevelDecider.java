package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.FIRST;
import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.PROCESS;
import static dev.faultline.checkers.txn.DependencyGraph.REALTIME;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import dev.faultline.checkers.txn.Isolation.Order;
import dev.faultline.checkers.txn.Isolation.Rule;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Decides which isolation levels list-append transactions satisfy, by the cycles in their dependency graph. Most tests
 * are exact and take linear time. The searches for a cycle with exactly one rw edge and for an order of the unobserved
 * appends are not linear.
 */
final class ListLevelDecider implements LevelDecider {
    /** The budget, in edges, for ordering unobserved appends. It is much smaller if the result is only a remark. */
    private static final long STEPS_MAX = 300_000_000;

    private static final long STEPS_FOR_REMARK = 30_000_000;

    /** Larger histories skip the test for every kind of cycle, which would delay the verdict. */
    private static final int CLASSIFIED_MAX = 100_000;

    private final ListVersionOrders lists;
    private final SerialFastPath run;
    /** For each order, the part of the dependency graph that lies on cycles. */
    private final Map<Order, DependencyGraph> cores = new EnumMap<>(Order.class);

    private final Map<Isolation, Boolean> decided = new EnumMap<>(Isolation.class);
    private boolean complete = true;

    ListLevelDecider(ListVersionOrders lists, SerialFastPath run) {
        this.run = run;
        this.lists = lists;
    }

    @Override
    public List<Anomaly> broken(Isolation level, boolean remark) {
        List<Anomaly> found = new ArrayList<>();
        DependencyGraph core = core(level.order);
        if (core.nodes() > 0) { // otherwise serializability and all weaker levels hold
            found.addAll(missed(level));
            boolean certain = found.isEmpty() && !remark;
            boolean kept = certain && isKept(level, core);
            if (!kept) {
                DependencyGraph graph =
                        level.rule == Rule.UPDATES ? UpdateSerializability.of(lists.transactions, core) : core;
                ForbiddenCycleSearch cycles = new ForbiddenCycleSearch(
                        lists.transactions, graph, level, new ListEdgeExplainer(lists), true, found.isEmpty());
                found.addAll(cycles.find(certain));
                complete = cycles.isComplete();
            }
            List<Integer> keys = kept ? unordered(level, false) : List.of();
            if (!keys.isEmpty()) {
                found.add(new ListEdgeExplainer(lists).unordered(level, keys));
            }
        }
        if (found.isEmpty() && !remark) {
            requireOneOrder();
        }
        return found;
    }

    @Override
    public boolean holds(Isolation level) {
        return decided.computeIfAbsent(level, absent -> {
            DependencyGraph core = core(level.order);
            if (core.nodes() > 0
                    && !(missed(level).isEmpty()
                            && isKept(level, core)
                            && unordered(level, true).isEmpty())) {
                return false;
            }
            requireOneOrder();
            return true;
        });
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    private void requireOneOrder() {
        if (lists.contradict()) {
            throw new Undecided("reads disagree on the order of the appended elements");
        }
    }

    /** Returns the lists whose unobserved appends violate the level in every order, though the known edges do not. */
    private List<Integer> unordered(Isolation level, boolean remark) {
        if (!level.rule.needsOrder()) {
            return List.of();
        }
        return new AppendOrderSearch(
                        lists,
                        ListDependencies.of(lists, level.order.kind, transaction -> true),
                        dependencies(level),
                        ordered -> isKept(level, ordered),
                        remark ? STEPS_FOR_REMARK : STEPS_MAX)
                .impossible();
    }

    @Override
    public Map<String, Object> cycles(Isolation broken) {
        Map<String, Object> kinds = new LinkedHashMap<>();
        if (broken.rule == Rule.ALL && lists.transactions.size() <= CLASSIFIED_MAX) {
            EnumSet.range(Order.NONE, broken.order)
                    .forEach(order -> kinds.putAll(CycleKindDetector.of(core(order), order)));
        }
        return kinds;
    }

    private DependencyGraph core(Order order) {
        DependencyGraph core = cores.get(order);
        if (core == null) {
            if (run.isWhole(order)) {
                core = new DependencyGraph(0).freeze();
            } else if (order == Order.NONE && !cores.isEmpty()) {
                core = cores.values().iterator().next().core(~(PROCESS | REALTIME));
            } else {
                core = ListDependencies.of(lists, order.kind, suspects(order)).core(-1);
            }
            cores.put(order, core);
        }
        return core;
    }

    /** The transactions that may be on a cycle. The real-time graph contains the cycles of all other orders. */
    private IntPredicate suspects(Order order) {
        DependencyGraph widest = cores.get(Order.REALTIME);
        if (widest == null) {
            return transaction -> !run.isSettled(transaction, order);
        }
        BitSet inside = new BitSet();
        for (int node = 0; node < widest.nodes(); node++) {
            inside.set(widest.origin(node));
        }
        return inside::get;
    }

    /** The kinds of edge that may occur any number of times in a forbidden cycle. */
    private static int dependencies(Isolation level) {
        return WW
                | WR
                | ON
                | level.order.kind
                | (level.rule.losesUpdates() ? 0 : FIRST)
                | (level.rule == Rule.UPDATES ? UpdateSerializability.RW_OF_UPDATE : 0);
    }

    /** Whether the graph has no cycle that the level forbids. */
    private boolean isKept(Isolation level, DependencyGraph graph) {
        int dependencies = dependencies(level);
        return switch (level.rule) {
            case WRITES -> graph.isAcyclic(WW | ON | level.order.kind);
            case READS, CURSOR, MONOTONIC, ATOMIC, CAUSAL -> graph.isAcyclic(dependencies);
            case PREFIX ->
                LayeredCycleSearch.of(graph, dependencies | RW, WR | level.order.kind)
                        .isAcyclic(-1);
            case SNAPSHOT ->
                LayeredCycleSearch.of(graph, dependencies | RW, dependencies).isAcyclic(-1);
            case SINGLE -> isOpen(graph, dependencies);
            case UPDATES -> isOpen(UpdateSerializability.of(lists.transactions, graph), dependencies);
            case ALL -> graph.isAcyclic(dependencies | RW);
        };
    }

    private static boolean isOpen(DependencyGraph graph, int dependencies) {
        return graph.isAcyclic(dependencies) && new SingleEdgeCycleSearch(graph, RW, dependencies).find() < 0;
    }

    /** Finds the missed writes that need a check of their own: lost updates, fractured reads and causal violations. */
    private List<Anomaly> missed(Isolation level) {
        return switch (level.rule) {
            case CURSOR, SINGLE, SNAPSHOT, UPDATES, ALL -> LostUpdates.of(lists);
            case MONOTONIC -> FracturedReads.of(lists, true);
            case ATOMIC -> FracturedReads.of(lists, false);
            case CAUSAL -> MissedCausalAppendFinder.of(lists, level);
            default -> List.of();
        };
    }
}
