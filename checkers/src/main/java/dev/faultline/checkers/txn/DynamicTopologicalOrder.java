package dev.faultline.checkers.txn;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.Arrays;

/**
 * Maintains a topological order while edges are added and removed (Pearce and Kelly 2006, A Dynamic Topological Sort
 * Algorithm). A backward edge moves only the nodes that lie between its ends and are connected to them, so an order
 * that starts nearly right is cheap to maintain. Edges are removed last in, first out.
 */
final class DynamicTopologicalOrder implements GraphBuilder {
    /** Stands for no edge or no position. */
    static final int NONE = -1;

    private final long stepsMax;
    private long steps;
    private int nodes;
    private int edges;
    private int[] from = new int[1024];
    private int[] to = new int[1024];

    /** The links of the adjacency lists: for each edge, the previous one with the same source or target. */
    private int[] nextOut = new int[1024];

    private int[] nextIn = new int[1024];

    /** The heads of the adjacency lists: for each node, its newest outgoing or incoming edge. */
    private int[] out;

    private int[] in;

    private int[] places = {};
    private int[] ordered = {};

    /** For each node, the last search that visited it, and the edge by which it arrived. */
    private int[] searches = {};

    private int[] arrivedBy = {};
    private int search;
    private final IntArrayList ahead = new IntArrayList();
    private final IntArrayList behind = new IntArrayList();

    /** Creates a graph without edges, which may visit at most {@code stepsMax} edges in total. */
    DynamicTopologicalOrder(int nodes, long stepsMax) {
        this.nodes = nodes;
        this.stepsMax = stepsMax;
        this.out = new int[nodes + 16];
        this.in = new int[nodes + 16];
        Arrays.fill(out, NONE);
        Arrays.fill(in, NONE);
    }

    @Override
    public int node() {
        if (nodes == out.length) {
            out = Arrays.copyOf(out, 2 * nodes);
            in = Arrays.copyOf(in, 2 * nodes);
            Arrays.fill(out, nodes, 2 * nodes, NONE);
            Arrays.fill(in, nodes, 2 * nodes, NONE);
        }
        return nodes++;
    }

    /** Adds an edge before the initial order is computed. */
    @Override
    public void add(int source, int target, int kind, int cause) {
        if (source != target) {
            link(source, target);
        }
    }

    private void link(int source, int target) {
        if (edges == from.length) {
            from = Arrays.copyOf(from, 2 * edges);
            to = Arrays.copyOf(to, 2 * edges);
            nextOut = Arrays.copyOf(nextOut, 2 * edges);
            nextIn = Arrays.copyOf(nextIn, 2 * edges);
        }
        from[edges] = source;
        to[edges] = target;
        nextOut[edges] = out[source];
        nextIn[edges] = in[target];
        out[source] = edges;
        in[target] = edges++;
    }

    int edges() {
        return edges;
    }

    /** Removes all but the first {@code kept} edges. The order remains valid, so it is not restored. */
    void retract(int kept) {
        while (edges > kept) {
            count();
            edges--;
            out[from[edges]] = nextOut[edges];
            in[to[edges]] = nextIn[edges];
        }
    }

    /**
     * Computes the initial topological order, as close to the preferred order as the edges allow. Only the given nodes
     * and their ancestors get a position.
     *
     * @return false if they contain a cycle
     */
    boolean arrange(int[] preferred) {
        places = new int[nodes];
        ordered = new int[nodes];
        searches = new int[nodes];
        arrivedBy = new int[nodes];
        Arrays.fill(places, NONE);
        int[] next = Arrays.copyOf(in, nodes);
        boolean[] begun = new boolean[nodes];
        IntArrayList path = new IntArrayList();
        int size = 0;
        for (int wanted : preferred) {
            if (!begun[wanted]) {
                begun[wanted] = true;
                path.push(wanted);
            }
            while (!path.isEmpty()) {
                int node = path.topInt();
                int edge = next[node];
                if (edge == NONE) {
                    path.popInt();
                    places[node] = size;
                    ordered[size++] = node;
                } else {
                    next[node] = nextIn[edge];
                    if (!begun[from[edge]]) {
                        begun[from[edge]] = true;
                        path.push(from[edge]);
                    }
                }
            }
        }
        ordered = Arrays.copyOf(ordered, size);
        for (int edge = 0; edge < edges; edge++) {
            if (places[to[edge]] != NONE && places[from[edge]] > places[to[edge]]) {
                return false;
            }
        }
        return true;
    }

    /** The number of nodes that have a position. */
    int size() {
        return ordered.length;
    }

    int at(int place) {
        return ordered[place];
    }

    int place(int node) {
        return places[node];
    }

    /** Whether there is a path from source to target. If so, {@link #way} returns it. */
    boolean leads(int source, int target) {
        if (source == target) {
            arrivedBy[target] = NONE;
            return true;
        }
        return places[source] < places[target] && follow(source, target);
    }

    /** Searches forward from the source, up to the target's position, and returns whether it reached the target. */
    private boolean follow(int source, int target) {
        int end = places[target];
        search++;
        searches[source] = search;
        arrivedBy[source] = NONE;
        ahead.clear();
        ahead.add(source);
        for (int i = 0; i < ahead.size(); i++) {
            for (int edge = out[ahead.getInt(i)]; edge != NONE; edge = nextOut[edge]) {
                int node = to[edge];
                count();
                if (places[node] <= end && places[node] != NONE && searches[node] != search) {
                    searches[node] = search;
                    arrivedBy[node] = edge;
                    if (node == target) {
                        return true;
                    }
                    ahead.add(node);
                }
            }
        }
        return false;
    }

    /** Returns the edges of the last path found, in reverse order. */
    int[] way(int target) {
        IntArrayList way = new IntArrayList();
        for (int edge = arrivedBy[target]; edge != NONE; edge = arrivedBy[from[edge]]) {
            way.add(edge);
        }
        return way.toIntArray();
    }

    /**
     * Adds an edge, which must not create a cycle, and repairs the order.
     *
     * @param change receives the first affected position before any node moves
     */
    void put(int first, int second, java.util.function.IntConsumer change) {
        int end = places[first];
        int begin = places[second];
        if (end > begin) {
            change.accept(begin);
            if (follow(second, first)) {
                throw new IllegalStateException("an edge that makes a circle");
            }
            findBehind(first, begin);
            move();
        }
        link(first, second);
    }

    private void findBehind(int target, int begin) {
        search++;
        searches[target] = search;
        behind.clear();
        behind.add(target);
        for (int i = 0; i < behind.size(); i++) {
            for (int edge = in[behind.getInt(i)]; edge != NONE; edge = nextIn[edge]) {
                int node = from[edge];
                count();
                if (places[node] >= begin && searches[node] != search) {
                    searches[node] = search;
                    behind.add(node);
                }
            }
        }
    }

    /** Moves the nodes of the backward search before those of the forward search, reusing their positions. */
    private void move() {
        int[] before = sortedPlaces(behind);
        int[] after = sortedPlaces(ahead);
        int[] nodesMoved = new int[before.length + after.length];
        for (int i = 0; i < before.length; i++) {
            nodesMoved[i] = ordered[before[i]];
        }
        for (int i = 0; i < after.length; i++) {
            nodesMoved[before.length + i] = ordered[after[i]];
        }
        int b = 0;
        int a = 0;
        for (int node : nodesMoved) {
            int place = a == after.length || (b < before.length && before[b] < after[a]) ? before[b++] : after[a++];
            ordered[place] = node;
            places[node] = place;
        }
    }

    private int[] sortedPlaces(IntArrayList some) {
        int[] sorted = new int[some.size()];
        for (int i = 0; i < sorted.length; i++) {
            sorted[i] = places[some.getInt(i)];
        }
        Arrays.sort(sorted);
        return sorted;
    }

    /**
     * Charges one step.
     *
     * @throws Undecided if the budget is exceeded
     */
    void count() {
        if (++steps > stepsMax) {
            throw new Undecided("the register writes have too many possible orders to search");
        }
    }
}
