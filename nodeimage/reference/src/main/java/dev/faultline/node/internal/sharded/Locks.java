package dev.faultline.node.internal.sharded;

import dev.faultline.node.Bug;
import dev.faultline.node.internal.sharded.data.Part;
import dev.faultline.node.internal.sharded.data.Range;
import dev.faultline.node.internal.sharded.data.ReadWriteSet;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The locks of a group's prepared transactions: exclusive locks on the keys that they write, and shared locks on the spans
 * that they have read. A lock on a span also covers the keys that do not exist yet, which prevents phantoms.
 */
final class Locks {

    private final SortedMap<Long, Part> holders;
    private final ShardedOptions options;

    Locks(SortedMap<Long, Part> holders, ShardedOptions options) {
        this.holders = holders;
        this.options = options;
    }

    SortedMap<Long, Part> holders() {
        return holders;
    }

    void acquire(long id, Part part) {
        holders.put(id, part);
    }

    void release(long id) {
        holders.remove(id);
    }

    boolean conflictWith(ReadWriteSet wanted) {
        for (Part part : holders.values()) {
            ReadWriteSet held = part.transaction();
            if (readsWhatIsWritten(wanted, held)
                    || (readsWhatIsWritten(held, wanted) && !options.has(Bug.READ_LOCKS_NOT_HELD))
                    || !Collections.disjoint(
                            held.writes().keySet(), wanted.writes().keySet())) {
                return true;
            }
        }
        return false;
    }

    private static boolean readsWhatIsWritten(ReadWriteSet reader, ReadWriteSet writer) {
        return reader.reads().stream()
                .anyMatch(span -> !span.of(writer.writes()).isEmpty());
    }

    boolean anyIn(Range range) {
        return holders.values().stream().flatMap(part -> part.ranges().stream()).anyMatch(range::overlaps);
    }
}
