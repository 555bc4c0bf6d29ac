package dev.faultline.checkers.txn;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * A graph of dependencies between transactions (Adya 1999, Generalized Isolation Level Definitions). Edges of all kinds
 * share one set of adjacency arrays, and each query selects kinds with a bit mask. <em>Auxiliary nodes</em>, which are
 * not transactions, represent many-to-many dependencies with a linear number of edges. Strongly connected components
 * come from Tarjan's algorithm, with an explicit stack, because a component can be as large as the history.
 */
final class DependencyGraph implements GraphBuilder {
    /** A write-write dependency: the target wrote a later version than the source. */
    static final int WW = 1;
    /** A write-read dependency: the target read what the source wrote. */
    static final int WR = 2;
    /** An anti-dependency: the source read a version that precedes the target's write. */
    static final int RW = 4;
    /** Process order: the source completed before the same process began the target. */
    static final int PROCESS = 8;
    /** Real-time order: the source completed before the target began. */
    static final int REALTIME = 16;
    /**
     * The source read the longest known version of a list and then appended to it. At levels that forbid lost updates,
     * it precedes the other unobserved appends.
     */
    static final int FIRST = 64;
    /** An edge that leaves an auxiliary node. It continues the edge by which that node was entered. */
    static final int ON = 32;

    /** The index of a node whose component is finished. */
    private static final int DONE = Integer.MAX_VALUE;

    private int nodes;
    private int edges;
    private int[] from;
    private int[] to;
    private int[] causes;
    private byte[] kinds;
    private int[] first = {};

    /** For each node of a {@link #core}, its number in the original graph; empty for other graphs. */
    private int[] origins = {};

    DependencyGraph(int nodes) {
        this(nodes, 0);
    }

    /** Creates a graph with an initial capacity of {@code expected} edges. */
    DependencyGraph(int nodes, int expected) {
        this.nodes = nodes;
        this.from = new int[expected];
        this.to = new int[expected];
        this.causes = new int[expected];
        this.kinds = new byte[expected];
    }

    @Override
    public int node() {
        return nodes++;
    }

    int nodes() {
        return nodes;
    }

    @Override
    public void add(int source, int target, int kind, int cause) {
        if (source == target) {
            return;
        }
        if (edges == from.length) {
            int capacity = edges + edges / 2 + 16;
            from = Arrays.copyOf(from, capacity);
            to = Arrays.copyOf(to, capacity);
            causes = Arrays.copyOf(causes, capacity);
            kinds = Arrays.copyOf(kinds, capacity);
        }
        from[edges] = source;
        to[edges] = target;
        kinds[edges] = (byte) kind;
        causes[edges++] = cause;
    }

    /** Sorts the edges by source, which renumbers them. Call it once, after all edges have been added. */
    DependencyGraph freeze() {
        first = new int[nodes + 2];
        for (int edge = 0; edge < edges; edge++) {
            first[from[edge] + 2]++;
        }
        for (int node = 0; node < nodes; node++) {
            first[node + 2] += first[node + 1];
        }
        int[] targets = new int[edges];
        int[] reasons = new int[edges];
        byte[] sorts = new byte[edges];
        for (int edge = 0; edge < edges; edge++) {
            int place = first[from[edge] + 1]++;
            targets[place] = to[edge];
            reasons[place] = causes[edge];
            sorts[place] = kinds[edge];
        }
        for (int node = 0, edge = 0; edge < edges; node++) {
            while (edge < first[node + 1]) {
                from[edge++] = node;
            }
        }
        to = targets;
        causes = reasons;
        kinds = sorts;
        return this;
    }

    /**
     * Returns the subgraph that lies on cycles of the given kinds, with the order of nodes preserved. It has the same
     * cycles, and is tiny if the history has few anomalies.
     */
    DependencyGraph core(int kindMask) {
        int[] component = components(kindMask);
        IntArrayList kept = new IntArrayList();
        for (int node = 0; node < nodes; node++) {
            if (component[node] >= 0) {
                kept.add(node);
            }
        }
        DependencyGraph core = new DependencyGraph(kept.size());
        core.origins = new int[kept.size()];
        int[] numbers = new int[kept.isEmpty() ? 0 : nodes];
        for (int i = 0; i < kept.size(); i++) {
            numbers[kept.getInt(i)] = i;
            core.origins[i] = origin(kept.getInt(i));
        }
        for (int i = 0; i < kept.size(); i++) {
            int node = kept.getInt(i);
            for (int edge = first[node]; edge < first[node + 1]; edge++) {
                if ((kind(edge) & kindMask) != 0 && component[to[edge]] == component[node]) {
                    core.add(i, numbers[to[edge]], kind(edge), causes[edge]);
                }
            }
        }
        return core.freeze();
    }

    /** The number that a node had before any {@link #core} was taken. */
    int origin(int node) {
        return origins.length == 0 ? node : origins[node];
    }

    /** Returns a copy in which the function determines the kind of each edge. */
    DependencyGraph withKinds(IntUnaryOperator kindOfEdge) {
        DependencyGraph other = new DependencyGraph(nodes, edges);
        other.origins = origins;
        for (int edge = 0; edge < edges; edge++) {
            other.add(from[edge], to[edge], kindOfEdge.applyAsInt(edge), causes[edge]);
        }
        return other.freeze();
    }

    int edges() {
        return edges;
    }

    /** The node's first edge. Its edges end just before {@code first(node + 1)}, also for the last node. */
    int first(int node) {
        return first[node];
    }

    int from(int edge) {
        return from[edge];
    }

    int to(int edge) {
        return to[edge];
    }

    int kind(int edge) {
        return kinds[edge] & 0xff;
    }

    int cause(int edge) {
        return causes[edge];
    }

    /** Sorts the nodes topologically by these kinds of edge (Kahn's algorithm). With a cycle, some are missing. */
    int[] sorted(int kindMask) {
        int[] targets = to;
        byte[] sorts = kinds;
        int[] entering = new int[nodes];
        for (int edge = 0; edge < edges(); edge++) {
            if ((sorts[edge] & 0xff & kindMask) != 0) {
                entering[targets[edge]]++;
            }
        }
        int[] order = new int[nodes];
        int size = 0;
        for (int node = 0; node < nodes; node++) {
            if (entering[node] == 0) {
                order[size++] = node;
            }
        }
        for (int done = 0; done < size; done++) {
            for (int edge = first[order[done]]; edge < first[order[done] + 1]; edge++) {
                if ((sorts[edge] & 0xff & kindMask) != 0 && --entering[targets[edge]] == 0) {
                    order[size++] = targets[edge];
                }
            }
        }
        return size == nodes ? order : Arrays.copyOf(order, size);
    }

    boolean isAcyclic(int kindMask) {
        return sorted(kindMask).length == nodes;
    }

    /** Returns each node's strongly connected component under these kinds of edge, or -1 if it is on no cycle. */
    int[] components(int kindMask) {
        int[] component = new int[nodes];
        int[] index = new int[nodes];
        // The depth-first stack has three ints per frame: the node, its next edge and its lowlink.
        int[] path = new int[3 * 64];
        IntArrayList stack = new IntArrayList();
        int counter = 0;
        int components = 0;
        // Most edges lead to later transactions, so the search stays shallow if it begins at the end.
        for (int root = nodes - 1; root >= 0; root--) {
            int top = -3;
            for (int child = index[root] == 0 ? root : -1; child >= 0 || top >= 0; ) {
                if (child >= 0) {
                    top += 3;
                    path = top == path.length ? Arrays.copyOf(path, 2 * top) : path;
                    path[top] = child;
                    path[top + 1] = first[child];
                    path[top + 2] = ++counter;
                    index[child] = counter;
                    stack.push(child);
                }
                child = child(path, top, kindMask, index);
                if (child < 0) {
                    if (path[top + 2] == index[path[top]]) {
                        components += pop(stack, path[top], components, component, index);
                    } else {
                        path[top - 1] = Math.min(path[top - 1], path[top + 2]);
                    }
                    top -= 3;
                }
            }
        }
        return component;
    }

    /** Returns the next unvisited successor of the top node, or -1 if there is none. */
    private int child(int[] path, int top, int kindMask, int[] index) {
        int end = first[path[top] + 1];
        for (int edge = path[top + 1]; edge < end; edge++) {
            if ((kinds[edge] & 0xff & kindMask) != 0) {
                int visited = index[to[edge]];
                if (visited == 0) {
                    path[top + 1] = edge + 1;
                    return to[edge];
                }
                path[top + 2] = Math.min(path[top + 2], visited);
            }
        }
        return -1;
    }

    /** Pops a root's component. Returns 1 if it has several nodes and so used the component number, otherwise 0. */
    private static int pop(IntArrayList stack, int root, int number, int[] component, int[] index) {
        boolean alone = stack.topInt() == root;
        int popped;
        do {
            popped = stack.popInt();
            index[popped] = DONE;
            component[popped] = alone ? -1 : number;
        } while (popped != root);
        return alone ? 0 : 1;
    }
}
