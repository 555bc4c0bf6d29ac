package dev.faultline.node.store;

import java.util.Comparator;

/**
 * How far the log is known to have been synced: what is before it cannot be torn, so damage there is corruption.
 *
 * @param segment a segment's number; 0 when nothing is known
 * @param length bytes of that segment; all segments before it are synced as a whole
 */
record SyncedMark(long segment, long length) implements Comparable<SyncedMark> {
    static final SyncedMark NONE = new SyncedMark(0, 0);

    private static final Comparator<SyncedMark> ORDER =
            Comparator.comparingLong(SyncedMark::segment).thenComparingLong(SyncedMark::length);

    @Override
    public int compareTo(SyncedMark other) {
        return ORDER.compare(this, other);
    }
}
