package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;

import java.util.Arrays;

/**
 * Connects a reader to every other writer in a group, with only one or two edges per reader. A chain of auxiliary nodes
 * leads to all writers. A reader that is itself one of the writers enters this chain just after its own position, and a
 * second, backward chain just before it.
 */
final class FanOutEdges {
    private final DependencyGraph graph;

    /** For each group, the first node of each chain; 0 until a reader needs it. */
    private final int[] forwards;

    private final int[] backwards;

    FanOutEdges(DependencyGraph graph, int groups) {
        this.graph = graph;
        this.forwards = new int[groups];
        this.backwards = new int[groups];
    }

    /** Connects the reader to the group's writers, which must be ascending and the same in every call. */
    void add(int reader, int group, int[] writers, int kind, int cause) {
        if (writers.length <= 2) {
            for (int writer : writers) {
                graph.add(reader, writer, kind, cause);
            }
            return;
        }
        int own = Math.max(-1, Arrays.binarySearch(writers, reader));
        if (own + 1 < writers.length) {
            forwards[group] = forwards[group] == 0 ? chain(writers, 1) : forwards[group];
            graph.add(reader, forwards[group] + own + 1, kind, cause);
        }
        if (own > 0) {
            backwards[group] = backwards[group] == 0 ? chain(writers, -1) : backwards[group];
            graph.add(reader, backwards[group] + own - 1, kind, cause);
        }
    }

    /** Adds consecutive nodes, each with edges to its writer and to its neighbor in the given direction. */
    private int chain(int[] writers, int direction) {
        int begin = graph.nodes();
        for (int i = 0; i < writers.length; i++) {
            graph.add(graph.node(), writers[i], ON, ListDependencies.NONE);
            int adjacent = i + direction;
            if (adjacent >= 0 && adjacent < writers.length) {
                graph.add(begin + i, begin + adjacent, ON, ListDependencies.NONE);
            }
        }
        return begin;
    }
}
