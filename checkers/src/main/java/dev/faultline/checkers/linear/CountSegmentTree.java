package dev.faultline.checkers.linear;

/** A segment tree of counts per slot. It decrements ranges, and finds the slots whose count has reached zero. */
final class CountSegmentTree {
    /** The count given to a slot that has been returned, large enough never to reach zero again. */
    static final int DONE = 1 << 29;

    private final int leaves;

    /** For each node, the minimum count in its subtree, excluding the pending updates of its ancestors. */
    private final int[] min;

    /** For each inner node, the pending update of its whole subtree. */
    private final int[] pending;

    CountSegmentTree(int[] counts, int slots) {
        this.leaves = Integer.highestOneBit(Math.max(1, 2 * slots - 1));
        this.min = new int[2 * leaves];
        this.pending = new int[leaves];
        for (int slot = 0; slot < leaves; slot++) {
            min[leaves + slot] = slot < slots ? counts[slot] : DONE;
        }
        for (int node = leaves - 1; node > 0; node--) {
            min[node] = Math.min(min[2 * node], min[2 * node + 1]);
        }
    }

    /** Lowers the counts of the slots in {@code [from, until)}. */
    void lower(int from, int until) {
        int left = from + leaves;
        int right = until + leaves;
        for (int l = left, r = right; l < r; l /= 2, r /= 2) {
            if ((l & 1) == 1) {
                lower(l++);
            }
            if ((r & 1) == 1) {
                lower(--r);
            }
        }
        update(left / 2);
        update((right - 1) / 2);
    }

    private void lower(int node) {
        min[node]--;
        if (node < leaves) {
            pending[node]--;
        }
    }

    private void update(int start) {
        for (int node = start; node > 0; node /= 2) {
            min[node] = Math.min(min[2 * node], min[2 * node + 1]) + pending[node];
        }
    }

    /** Returns a slot whose count is zero and that was not returned before, or -1 if there is none. */
    int takeClear() {
        if (min[1] != 0) {
            return -1;
        }
        int node = 1;
        int wanted = 0;
        while (node < leaves) {
            wanted -= pending[node];
            node = min[2 * node] == wanted ? 2 * node : 2 * node + 1;
        }
        min[node] += DONE;
        update(node / 2);
        return node - leaves;
    }
}
