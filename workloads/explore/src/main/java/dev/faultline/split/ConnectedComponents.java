package dev.faultline.split;

import it.unimi.dsi.fastutil.ints.Int2IntOpenHashMap;

/** The connected components of {@link Ties}: a union-find with path halving, in which the smallest tie is the root. */
final class ConnectedComponents {
    private final Int2IntOpenHashMap parents = new Int2IntOpenHashMap();

    void connect(int one, int other) {
        int first = of(one);
        int second = of(other);
        if (first != second) {
            parents.put(Math.max(first, second), Math.min(first, second));
        }
    }

    int of(int tie) {
        int at = tie;
        while (parents.containsKey(at)) {
            int parent = parents.get(at);
            int above = parents.getOrDefault(parent, parent);
            parents.put(at, above);
            at = above;
        }
        return at;
    }
}
