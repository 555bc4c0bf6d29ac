package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;
import static dev.faultline.checkers.txn.DependencyGraph.RW;
import static dev.faultline.checkers.txn.DependencyGraph.WR;
import static dev.faultline.checkers.txn.DependencyGraph.WW;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides for each kind of cycle whether a graph contains it. Unlike {@link ForbiddenCycleSearch}, which searches for simple cycles
 * within a budget, it accepts any closed walk. Strongly connected components then give the answer in linear time,
 * except for G-single, which needs {@link SingleEdgeCycleSearch}.
 */
final class CycleKindDetector {
    private CycleKindDetector() {}

    /** Maps each anomaly name to true, false or "unknown". A walk may use edges of the order, but need not. */
    static Map<String, Object> of(DependencyGraph graph, Isolation.Order order) {
        String suffix = order == Isolation.Order.NONE ? "" : "-" + order.name().toLowerCase(Locale.ROOT);
        int dependencies = WW | WR | ON | order.kind;
        boolean nonadjacent = isOnWalk(LayeredCycleSearch.of(graph, dependencies | RW, dependencies), RW, -1);
        Map<String, Object> kinds = new LinkedHashMap<>();
        kinds.put("G0" + suffix, isOnWalk(graph, WW, ON | order.kind));
        kinds.put("G1c" + suffix, isOnWalk(graph, WR, dependencies));
        kinds.put("G-single-item" + suffix, nonadjacent ? single(graph, dependencies) : false);
        kinds.put("G-nonadjacent-item" + suffix, nonadjacent);
        kinds.put("G2-item" + suffix, nonadjacent || isOnWalk(graph, RW, dependencies));
        return kinds;
    }

    private static boolean isOnWalk(DependencyGraph graph, int kind, int others) {
        int[] component = graph.components(kind | others);
        return IntStream.range(0, graph.edges())
                .anyMatch(edge -> graph.kind(edge) == kind
                        && component[graph.from(edge)] >= 0
                        && component[graph.from(edge)] == component[graph.to(edge)]);
    }

    /** Tests for G-single. Condensing the components of the other dependencies first makes those edges acyclic. */
    private static Object single(DependencyGraph graph, int dependencies) {
        int[] node = graph.components(dependencies);
        int nodes = 1 + Arrays.stream(node).max().orElse(-1);
        for (int i = 0; i < node.length; i++) {
            node[i] = node[i] < 0 ? nodes++ : node[i];
        }
        DependencyGraph condensed = new DependencyGraph(nodes);
        for (int edge = 0; edge < graph.edges(); edge++) {
            if (graph.kind(edge) == RW && node[graph.from(edge)] == node[graph.to(edge)]) {
                return true;
            }
            condensed.add(node[graph.from(edge)], node[graph.to(edge)], graph.kind(edge), edge);
        }
        try {
            return new SingleEdgeCycleSearch(condensed.freeze(), RW, dependencies).find() >= 0;
        } catch (Undecided e) {
            return "unknown";
        }
    }
}
