package dev.faultline.node.store;

import java.util.List;

/**
 * The result of log recovery.
 *
 * @param segments the segments in order
 * @param size the length of the last segment, after any torn tail was truncated
 * @param checksum the checksum of its last record
 * @param sealed whether that record is a {@code SEAL}
 */
record RecoveredLog(InMemoryLog entries, List<Segment> segments, int size, int checksum, boolean sealed) {
    RecoveredLog {
        segments = List.copyOf(segments);
    }

    /** A server's first start. */
    static RecoveredLog nothing() {
        return new RecoveredLog(new InMemoryLog(), List.of(), 0, 0, true);
    }
}
