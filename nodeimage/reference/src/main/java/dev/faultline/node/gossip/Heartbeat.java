package dev.faultline.node.gossip;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A member's latest heartbeat, and the nodes that suspect it. Suspicions apply to one incarnation. Only the member
 * itself starts a new one, at startup or to refute a suspicion (SWIM, section 4.2).
 *
 * @param heartbeat a counter that the member increments, and resets in each incarnation
 * @param condition the health that the member reports
 * @param doubters the nodes that find it unresponsive
 */
record Heartbeat(long incarnation, long heartbeat, Condition condition, SortedSet<Integer> doubters) {
    private static final Condition[] CONDITIONS = Condition.values();

    /** Nothing was heard yet. */
    static final Heartbeat NONE = of(0, 0, Condition.RECOVERING);

    static Heartbeat of(long incarnation, long heartbeat, Condition condition) {
        return new Heartbeat(incarnation, heartbeat, condition, Collections.emptySortedSet());
    }

    /** Whether this pulse is newer than the other. */
    boolean isAfter(Heartbeat other) {
        return incarnation > other.incarnation || (incarnation == other.incarnation && heartbeat > other.heartbeat);
    }

    /** Whether the doubters are equal. The identity check covers the common case of the shared empty set. */
    boolean hasDoubtersOf(Heartbeat other) {
        return doubters == other.doubters || doubters.equals(other.doubters);
    }

    /** Merges two pulses. */
    Heartbeat with(Heartbeat other) {
        if (incarnation != other.incarnation) {
            return incarnation > other.incarnation ? this : other;
        }
        Heartbeat later = other.heartbeat > heartbeat ? other : this;
        if (hasDoubtersOf(other)) {
            return later;
        }
        SortedSet<Integer> all = new TreeSet<>(doubters);
        all.addAll(other.doubters);
        return new Heartbeat(incarnation, later.heartbeat, later.condition, Collections.unmodifiableSortedSet(all));
    }

    Heartbeat suspectedBy(int node) {
        SortedSet<Integer> all = new TreeSet<>(doubters);
        all.add(node);
        return new Heartbeat(incarnation, heartbeat, condition, Collections.unmodifiableSortedSet(all));
    }

    void encode(ByteWriter to) {
        to.varint(incarnation).varint(heartbeat).u8(condition.ordinal()).varint(doubters.size());
        doubters.forEach(to::varint);
    }

    static Heartbeat decode(ByteReader from) {
        long incarnation = from.varint();
        long heartbeat = from.varint();
        int condition = from.u8();
        if (condition >= CONDITIONS.length) {
            throw new MalformedException("no condition " + condition);
        }
        int count = from.count();
        if (count == 0) {
            return of(incarnation, heartbeat, CONDITIONS[condition]);
        }
        SortedSet<Integer> doubters = new TreeSet<>();
        for (int left = count; left > 0; left--) {
            doubters.add(from.natural());
        }
        return new Heartbeat(
                incarnation, heartbeat, CONDITIONS[condition], Collections.unmodifiableSortedSet(doubters));
    }
}
