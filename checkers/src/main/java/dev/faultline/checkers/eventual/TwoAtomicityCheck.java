package dev.faultline.checkers.eventual;

import java.util.Arrays;

/**
 * Decides by dynamic programming whether a chunk is 2-atomic; see {@link KAtomicityBounds}. It builds the order of writes from
 * the end. A state consists of the number of forward zones still to place, and the set of backward zones already
 * placed. Among the suffixes with the same state, the best is the one whose second write takes effect latest.
 */
final class TwoAtomicityCheck {
    private static final int IMPOSSIBLE = Integer.MIN_VALUE;

    private final ValueClusters clusters;
    private final int[] stay;
    private final int[] within;

    /** By state: the latest time at which the second write of the suffix can take effect. */
    private final int[][] second;

    TwoAtomicityCheck(ValueClusters clusters, int[] stay, int[] within) {
        this.clusters = clusters;
        this.stay = stay;
        this.within = within;
        this.second = new int[stay.length + 1][1 << within.length];
        for (int[] row : second) {
            Arrays.fill(row, IMPOSSIBLE);
        }
    }

    boolean exist() {
        int all = (1 << within.length) - 1;
        second[stay.length][0] = Integer.MAX_VALUE;
        for (int left = stay.length; left >= 0; left--) {
            for (int rest = 0; rest <= all; rest++) {
                if (second[left][rest] != IMPOSSIBLE) {
                    extend(left, rest);
                }
            }
        }
        return second[0][all] != IMPOSSIBLE;
    }

    private void extend(int left, int rest) {
        int first = first(left, rest);
        int next = second[left][rest];
        for (int i = 0; i < within.length; i++) {
            if ((rest & 1 << i) == 0 && fits(within[i], first, next)) {
                reach(left, rest | 1 << i, first);
            }
        }
        if (left > 0 && fits(stay[left - 1], first, next)) {
            reach(left - 1, rest, first);
        }
        if (left > 1 && fits(stay[left - 2], first, next)) {
            int moment = Math.min(clusters.there[stay[left - 2]], first);
            if (fits(stay[left - 1], moment, first)) {
                reach(left - 2, rest, moment);
            }
        }
    }

    private void reach(int left, int rest, int moment) {
        second[left][rest] = Math.max(second[left][rest], moment);
    }

    /** The time at which the first write of the suffix takes effect. */
    private int first(int left, int rest) {
        int first = left < stay.length ? clusters.there[stay[left]] : Integer.MAX_VALUE;
        for (int i = 0; i < within.length; i++) {
            first = (rest & 1 << i) == 0 ? first : Math.min(first, clusters.there[within[i]]);
        }
        return first;
    }

    /** Whether the value can be written directly before a suffix whose first two writes take effect at these times. */
    private boolean fits(int value, int first, int next) {
        return clusters.begun[value] < Math.min(clusters.there[value], first) && clusters.needed[value] < next;
    }
}
