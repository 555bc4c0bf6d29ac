package dev.faultline.checkers.eventual;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import it.unimi.dsi.fastutil.longs.LongArrays;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits the values of a register into chunks that can be checked independently (Golab, Hurwitz and Li, ICDCS 2013). A
 * chunk is a maximal run of overlapping forward zones, with the backward zones that lie inside it. All other values can
 * be ordered between the chunks. {@link ValueClusters} defines the zones.
 */
final class IndependentChunks {
    private IndependentChunks() {}

    /** Returns each chunk of more than one value, with its values sorted by their earliest completion. */
    static List<int[]> of(ValueClusters clusters) {
        long[] order = order(clusters);
        IntArrayList from = new IntArrayList();
        IntArrayList to = new IntArrayList();
        for (long place : order) {
            int value = (int) place;
            if (clusters.isForward(value)) {
                int last = from.size() - 1;
                if (last >= 0 && clusters.there[value] < to.getInt(last)) {
                    to.set(last, Math.max(to.getInt(last), clusters.needed[value]));
                } else {
                    from.add(clusters.there[value]);
                    to.add(clusters.needed[value]);
                }
            }
        }
        List<int[]> chunks = new ArrayList<>();
        IntArrayList members = new IntArrayList();
        int chunk = 0;
        for (long place : order) {
            int value = (int) place;
            while (chunk < from.size() && to.getInt(chunk) < clusters.there[value]) {
                add(members, chunks);
                chunk++;
            }
            boolean within = chunk < from.size() && from.getInt(chunk) <= clusters.there[value];
            if (within && (clusters.isForward(value) || clusters.needed[value] > from.getInt(chunk))) {
                members.add(value);
            }
        }
        add(members, chunks);
        return chunks;
    }

    private static long[] order(ValueClusters clusters) {
        LongArrayList order = new LongArrayList();
        for (int value = 0; value < clusters.kept.length; value++) {
            if (clusters.kept[value]) {
                order.add((long) clusters.there[value] << 32 | value);
            }
        }
        long[] sorted = order.toLongArray();
        LongArrays.radixSort(sorted);
        return sorted;
    }

    private static void add(IntArrayList members, List<int[]> chunks) {
        if (members.size() > 1) {
            chunks.add(members.toIntArray());
        }
        members.clear();
    }
}
