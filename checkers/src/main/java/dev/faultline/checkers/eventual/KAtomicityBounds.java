package dev.faultline.checkers.eventual;

import java.util.Arrays;

/**
 * Bounds on the smallest k for which a chunk is k-atomic, so that every read returns one of the latest k values.
 *
 * <p>Only the writes need to be ordered. Let them take effect at times t1 &lt; t2 &lt; and so on. A read of the i-th
 * value finds it among the latest k if the read ended after ti and began before t(i+k). An order is therefore valid
 * exactly if each write can take effect between its invocation and its cluster's earliest completion ({@code there}),
 * and the k-th write after it takes effect after that cluster's latest invocation ({@code needed}). The latest possible
 * times are best for both conditions, so a write takes effect at the minimum of {@code there} over itself and all later
 * writes. That is why orders are built from the end.
 *
 * <p>For k = 2 (compare FZF in Golab, Hurwitz and Li, ICDCS 2013), a forward zone can swap only with its neighbor,
 * because two writes would otherwise follow its value while it is still needed. A chunk also has room for at most two
 * backward zones. All candidate orders can thus be tried in linear time. A greater k needs a search with a step budget.
 *
 * @param least the lower bound
 * @param most the upper bound, which equals the lower bound unless the search was cut short
 */
record KAtomicityBounds(int least, int most) {
    private static final int WITHIN_MAX = 2;

    /**
     * Finds the bounds for a chunk by binary search on k.
     *
     * @param allowed the k that decides the verdict; it is tried before large ones use up the steps
     */
    static KAtomicityBounds of(ValueClusters clusters, int[] chunk, int allowed, KAtomicitySearch.Steps steps) {
        if (isTwoAtomic(clusters, chunk)) {
            return new KAtomicityBounds(2, 2);
        }
        int tooFew = 2;
        int enough = inOrder(clusters, chunk);
        while (enough - tooFew > 1) {
            int half = tooFew + (enough - tooFew) / 2;
            int k = half >= KAtomicitySearch.MOMENTS_PER_STEP && tooFew < allowed && allowed < enough ? allowed : half;
            Boolean found = new KAtomicitySearch(clusters, chunk, k, steps).run();
            if (found == null) {
                break;
            }
            enough = found ? k : enough;
            tooFew = found ? tooFew : k;
        }
        return new KAtomicityBounds(tooFew + 1, enough);
    }

    /** The bounds for both chunks together. */
    KAtomicityBounds or(KAtomicityBounds other) {
        return new KAtomicityBounds(Math.max(least, other.least), Math.max(most, other.most));
    }

    /** {@code 3}, or {@code 3 to 5}. */
    @Override
    public String toString() {
        return least == most ? String.valueOf(least) : least + " to " + most;
    }

    /** The k that suffices if the writes are ordered by their clusters' earliest completions. */
    private static int inOrder(ValueClusters clusters, int[] chunk) {
        int[] there = Arrays.stream(chunk).map(value -> clusters.there[value]).toArray();
        int max = 1;
        for (int i = 0; i < chunk.length; i++) {
            int until = -Arrays.binarySearch(there, clusters.needed[chunk[i]]) - 1;
            max = Math.max(max, until - i);
        }
        return max;
    }

    private static boolean isTwoAtomic(ValueClusters clusters, int[] chunk) {
        int[] stay = Arrays.stream(chunk).filter(clusters::isForward).toArray();
        int[] within =
                Arrays.stream(chunk).filter(value -> !clusters.isForward(value)).toArray();
        return within.length <= WITHIN_MAX && new TwoAtomicityCheck(clusters, stay, within).exist();
    }
}
