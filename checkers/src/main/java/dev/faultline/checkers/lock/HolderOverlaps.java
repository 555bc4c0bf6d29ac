package dev.faultline.checkers.lock;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.List;

/**
 * A lower bound on how often and how long two clients believed that they held the same lock, which leases cannot
 * prevent.
 *
 * @param count the number of pairs of holds that overlap in time
 * @param nanos the total duration of their overlaps
 */
record HolderOverlaps(int count, long nanos) {

    static HolderOverlaps in(List<LockHistory> locks) {
        long count = 0;
        long nanos = 0;
        for (LockHistory lock : locks) {
            HolderOverlaps found = among(lock.holds());
            count += found.count;
            nanos += found.nanos;
        }
        return new HolderOverlaps((int) Math.min(count, Integer.MAX_VALUE), nanos);
    }

    /** Uses a sweep line instead of comparing pairs: while k holds are open, k (k - 1) / 2 pairs overlap. */
    private static HolderOverlaps among(Iterable<HoldInterval> holds) {
        LongArrayList begins = new LongArrayList();
        LongArrayList ends = new LongArrayList();
        for (HoldInterval hold : holds) {
            if (hold.toNanos() > hold.fromNanos()) {
                begins.add(hold.fromNanos());
                ends.add(hold.toNanos());
            }
        }
        begins.sort(null);
        ends.sort(null);
        long count = 0;
        long nanos = 0;
        long now = 0;
        for (int begun = 0, ended = 0; ended < ends.size(); ) {
            long open = (long) begun - ended;
            boolean opens = begun < begins.size() && begins.getLong(begun) < ends.getLong(ended);
            long next = opens ? begins.getLong(begun++) : ends.getLong(ended++);
            nanos += open * (open - 1) / 2 * (next - now);
            count += opens ? open : 0;
            now = next;
        }
        return new HolderOverlaps((int) Math.min(count, Integer.MAX_VALUE), nanos);
    }
}
