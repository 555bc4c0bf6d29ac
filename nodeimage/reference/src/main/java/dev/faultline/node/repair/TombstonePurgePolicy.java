package dev.faultline.node.repair;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Register;
import dev.faultline.node.datum.Stamp;
import dev.faultline.node.repair.RepairMessage.Deleted;
import dev.faultline.node.repair.RepairMessage.Forget;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides when tombstones may be purged.
 *
 * <p>If one replica purges a tombstone while another still has the value, the value comes back. Cassandra relies on
 * clocks: it purges after {@code gc_grace_seconds}, and a node that was away longer must not return. Here, all members
 * must first confirm that they have the deletion and no older value. Only then does a grace period begin, to cover
 * messages in flight. A member can thus be away indefinitely and still find the tombstone. Clocks need not be
 * synchronized, because one process measures the grace period on its monotonic clock, and a restart begins it again. An
 * evicted node is not waited for, and returns without its old values ({@link Copies#nodes}).
 *
 * <p>A key's lowest-numbered owner collects the confirmations.
 */
final class TombstonePurgePolicy {
    private static final int KEYS_AT_ONCE = 500;

    private final int self;
    private final Copies copies;
    private final long graceNanos;

    /** The tombstones for which no confirmation has been requested yet, oldest first. */
    private final Map<String, Stamp> fresh = new LinkedHashMap<>();

    private final Deque<Batch> inGrace = new ArrayDeque<>();
    private @Nullable Batch pending;
    private long lastNumber;

    /** A batch of tombstones, and the members that have confirmed it. */
    private static final class Batch {
        final long number;
        final SortedMap<String, Stamp> tombstones;
        final SortedSet<Integer> known = new TreeSet<>();
        long knownAt;

        Batch(long number, SortedMap<String, Stamp> tombstones) {
            this.number = number;
            this.tombstones = tombstones;
        }
    }

    /** Request IDs follow {@code firstNumber}, so that a reply from before a restart matches none of them. */
    TombstonePurgePolicy(int self, Copies copies, long graceNanos, long firstNumber) {
        this.self = self;
        this.copies = copies;
        this.graceNanos = graceNanos;
        this.lastNumber = firstNumber;
    }

    void changed(String key, @Nullable Datum now) {
        fresh.remove(key);
        if (now instanceof Register register && register.tombstone()) {
            fresh.put(key, register.stamp());
        }
    }

    /** Starts over after a change of ownership, because other nodes may now be responsible. */
    void moved() {
        fresh.clear();
        inGrace.clear();
        pending = null;
        copies.held().forEach(this::changed);
    }

    /** The request for the members that have not confirmed the current batch, or null if there is no batch. */
    @Nullable
    Deleted request() {
        if (pending == null) {
            SortedMap<String, Stamp> own = new TreeMap<>();
            for (var next = fresh.entrySet().iterator(); next.hasNext() && own.size() < KEYS_AT_ONCE; ) {
                var tombstone = next.next();
                if (Collections.min(copies.holders(tombstone.getKey())) == self) {
                    own.put(tombstone.getKey(), tombstone.getValue());
                }
                next.remove();
            }
            pending = own.isEmpty() ? null : new Batch(++lastNumber, own);
        }
        return pending == null ? null : new Deleted(pending.number, pending.tombstones);
    }

    /** Whether a member has yet to answer {@link #request}. */
    boolean waitsFor(int member) {
        return pending != null && !pending.known.contains(member);
    }

    void known(int member, long number, Set<Integer> members, long now) {
        if (pending == null || pending.number != number) {
            return;
        }
        pending.known.add(member);
        if (pending.known.containsAll(members)) {
            pending.knownAt = now;
            inGrace.add(pending);
            pending = null;
        }
    }

    /** The next batch to purge, or null if none is due. */
    @Nullable
    Forget over(Set<Integer> members, long now) {
        Batch first = inGrace.peek();
        if (first == null || now - first.knownAt < graceNanos) {
            return null;
        }
        inGrace.remove();
        if (!first.known.containsAll(members)) {
            // A member has joined since and has not confirmed, so start over.
            fresh.putAll(first.tombstones);
            return null;
        }
        return new Forget(first.tombstones, first.known);
    }

    /** All pending tombstones, for the seeded bug that purges them without waiting. */
    SortedMap<String, Stamp> all() {
        return new TreeMap<>(fresh);
    }
}
