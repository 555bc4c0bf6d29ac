package dev.faultline.checkers.session;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable vector clock that counts the visible links of each chain of {@link CausalReadCheck}. Clocks share structure:
 * 64 chains form a block, and 64 blocks form a group. Even after a hundred thousand processes, clocks differ only in
 * the few blocks of the active ones. The other blocks are identical arrays, which need no comparison.
 */
final class VectorClock {
    static final int BITS = 6;
    private static final int SIZE = 1 << BITS;
    private static final int MASK = SIZE - 1;
    private static final int[] @Nullable [] NO_BLOCKS = {};

    /** The clock to which nothing is visible. */
    static final VectorClock ZERO = new VectorClock(new int[0][][]);

    private final int[] @Nullable [] @Nullable [] groups;

    private VectorClock(int[] @Nullable [] @Nullable [] groups) {
        this.groups = groups;
    }

    boolean isZero() {
        return groups.length == 0;
    }

    /** The number of visible links of a chain, or 0 if the chain is -1. */
    int count(int chain) {
        return count(block(chain >> BITS), chain);
    }

    /** The number of visible links of a chain, given its block. */
    static int count(int @Nullable [] block, int chain) {
        return block == null ? 0 : block[chain & MASK];
    }

    /** Estimates the array cells outside the blocks, which clocks rarely share. */
    int size() {
        int[] @Nullable [] last = isZero() ? NO_BLOCKS : groups[groups.length - 1];
        return groups.length + (last == null ? 0 : last.length);
    }

    int @Nullable [] block(int number) {
        int place = number >> BITS;
        int[] @Nullable [] group = place >= 0 && place < groups.length ? groups[place] : null;
        return group == null || (number & MASK) >= group.length ? null : group[number & MASK];
    }

    /** Returns the pointwise maximum of both clocks, with at least {@code count} for the chain unless that is -1. */
    VectorClock join(VectorClock other, int chain, int count) {
        int number = chain >> BITS;
        int last = number >> BITS;
        int[] @Nullable [] @Nullable [] all =
                Arrays.copyOf(groups, Math.max(Math.max(groups.length, other.groups.length), last + 1));
        for (int i = 0; i < other.groups.length; i++) {
            all[i] = joinGroups(all[i], other.groups[i]);
        }
        if (chain < 0) {
            return new VectorClock(all);
        }
        int[] @Nullable [] group = all[last] == null ? NO_BLOCKS : all[last];
        int[] block = (number & MASK) < group.length ? group[number & MASK] : null;
        if (block == null || count > block[chain & MASK]) {
            block = block == null ? new int[SIZE] : block.clone();
            block[chain & MASK] = count;
            group = Arrays.copyOf(group, Math.max(group.length, (number & MASK) + 1));
            group[number & MASK] = block;
            all[last] = group;
        }
        return new VectorClock(all);
    }

    private static int @Nullable [] @Nullable [] joinGroups(
            int @Nullable [] @Nullable [] mine, int @Nullable [] @Nullable [] other) {
        if (mine == other || other == null || mine == null) {
            return mine == null ? other : mine;
        }
        int[] @Nullable [] all = Arrays.copyOf(mine, Math.max(mine.length, other.length));
        boolean asMine = all.length == mine.length;
        boolean asOther = all.length == other.length;
        for (int i = 0; i < all.length; i++) {
            all[i] = i < other.length ? joinBlocks(all[i], other[i]) : all[i];
            asMine &= i < mine.length && all[i] == mine[i];
            asOther &= i < other.length && all[i] == other[i];
        }
        return asOther ? other : asMine ? mine : all;
    }

    /** Prefers the other block if both are equal, so that all clocks eventually share one array. */
    private static int @Nullable [] joinBlocks(int @Nullable [] mine, int @Nullable [] other) {
        if (mine == other || other == null) {
            return mine;
        }
        if (mine == null) {
            return other;
        }
        boolean mineLacks = false;
        boolean otherLacks = false;
        for (int i = 0; i < SIZE; i++) {
            mineLacks |= mine[i] < other[i];
            otherLacks |= mine[i] > other[i];
        }
        if (!otherLacks) {
            return other;
        }
        if (!mineLacks) {
            return mine;
        }
        int[] all = new int[SIZE];
        for (int i = 0; i < SIZE; i++) {
            all[i] = Math.max(mine[i], other[i]);
        }
        return all;
    }
}
