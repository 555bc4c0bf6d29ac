package dev.faultline.checkers.txn;

import static dev.faultline.checkers.txn.DependencyGraph.ON;

import it.unimi.dsi.fastutil.ints.IntArrayList;

/**
 * Finds a shortest cycle through a given edge, by breadth-first search within its strongly connected component. Edges
 * that leave auxiliary nodes have length zero. Visits are stamped with a search number, so repeated searches need not
 * clear the arrays.
 *
 * <p>A small automaton restricts the sequence of edge kinds: an edge whose kind is in {@code moves[s][t]} leads from
 * state s to state t. It starts in the first state after the given edge, and must end in the last state. With one
 * state, no node is visited twice. With several, the search prevents repeated nodes only within the last few steps.
 */
final class ShortestCycle {
    private static final int[] NONE = {};

    /** How many steps back the search looks for the node that it is about to visit. */
    private static final int LOOK_BACK = 12;

    private final DependencyGraph graph;
    private final int[][] moves;
    private final int states;
    private final int[] component;

    /** For each <em>place</em> (a node and a state): the last search to reach it, its distance, edge and parent. */
    private final int[] searches;

    private final int[] lengths;
    private final int[] arrivedBy;
    private final int[] cameFrom;

    /** The places at the current distance, and those one step further. */
    private IntArrayList near = new IntArrayList();

    private IntArrayList far = new IntArrayList();
    private int search;
    private long steps;

    /** Creates a search that may follow these kinds of edge in any sequence. */
    ShortestCycle(DependencyGraph graph, int kinds, int[] component) {
        this(graph, new int[][] {{kinds}}, component);
    }

    ShortestCycle(DependencyGraph graph, int[][] moves, int[] component) {
        this.graph = graph;
        this.moves = moves;
        this.states = moves.length;
        this.component = component;
        this.searches = new int[states * graph.nodes()];
        this.lengths = new int[searches.length];
        this.arrivedBy = new int[searches.length];
        this.cameFrom = new int[searches.length];
    }

    /** The edges of a shortest cycle of at most that length, the given one first; empty when there is none. */
    int[] close(int edge, int lengthMax) {
        search++;
        steps = 1;
        near.clear();
        far.clear();
        visit(states * graph.to(edge), -1, edge, 1, near);
        int goal = states * graph.from(edge) + states - 1;
        for (int length = 1; !near.isEmpty(); length++) {
            for (int i = 0; i < near.size(); i++) {
                int place = near.getInt(i);
                if (place == goal) {
                    return back(goal);
                }
                if (lengths[place] == length && place / states != graph.from(edge)) {
                    expand(place, length < lengthMax);
                }
            }
            IntArrayList done = near;
            near = far;
            far = done;
            far.clear();
        }
        return NONE;
    }

    private void expand(int place, boolean further) {
        int node = place / states;
        int[] allowed = moves[place % states];
        steps += graph.first(node + 1) - graph.first(node);
        for (int edge = graph.first(node); edge < graph.first(node + 1); edge++) {
            int next = graph.to(edge);
            if (component[next] != component[node]) {
                continue;
            }
            if (graph.kind(edge) == ON) {
                visit(states * next + place % states, place, edge, lengths[place], near);
            }
            for (int state = 0; further && state < states; state++) {
                if ((graph.kind(edge) & allowed[state] & ~ON) != 0) {
                    visit(states * next + state, place, edge, lengths[place] + 1, far);
                }
            }
        }
    }

    private void visit(int place, int from, int edge, int length, IntArrayList queue) {
        if (searches[place] == search && lengths[place] <= length) {
            return;
        }
        for (int i = 0, before = from; states > 1 && before >= 0 && i < LOOK_BACK; i++, before = cameFrom[before]) {
            if (before / states == place / states && graph.kind(graph.first(place / states)) != ON) {
                return;
            }
        }
        searches[place] = search;
        lengths[place] = length;
        arrivedBy[place] = edge;
        cameFrom[place] = from;
        queue.add(place);
    }

    /** How many edges the last search looked at. */
    long steps() {
        return steps;
    }

    private int[] back(int goal) {
        int count = 0;
        for (int place = goal; place >= 0; place = cameFrom[place]) {
            count++;
        }
        int[] cycle = new int[count];
        for (int place = goal; place >= 0; place = cameFrom[place]) {
            cycle[--count] = arrivedBy[place];
        }
        return cycle;
    }
}
