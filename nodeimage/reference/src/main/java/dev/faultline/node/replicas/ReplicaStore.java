package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.datum.Data;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Merger;
import dev.faultline.node.part.Port;
import dev.faultline.node.repair.Copies;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's durable data, grouped by owner: its own replicas, and hints for owners that are down. {@link #WRITTEN}
 * holds writes that this node coordinated and must never forget, even if it does not own the key.
 */
final class ReplicaStore {
    static final int WRITTEN = 0;

    static final int HOLD = 1;
    static final int DROP = 2;
    static final int TRY = 3;

    private final Port port;
    private final Set<Bug> bugs;
    private final Merger merger;
    private final int self;
    private final SortedMap<Integer, TreeMap<String, Datum>> held = new TreeMap<>();

    private Copies.@Nullable Watcher watcher;

    /** Whether the last write found the disk full. */
    private boolean full;

    ReplicaStore(Port port, Set<Bug> bugs) {
        this.port = port;
        this.bugs = bugs;
        this.merger = new Merger(bugs);
        this.self = port.env().self();
        held.put(self, new TreeMap<>());
    }

    /** The values stored for an owner, by key. */
    SortedMap<String, Datum> of(int owner) {
        return held.getOrDefault(owner, new TreeMap<>());
    }

    /** The owners for which this node has hints. */
    List<Integer> hinted() {
        return held.keySet().stream()
                .filter(owner -> owner != self && owner != WRITTEN)
                .toList();
    }

    /** The local value of a key, optionally merged with hints. */
    @Nullable
    Datum find(String key, boolean hints) {
        Datum found = of(self).get(key);
        if (hints) {
            for (int owner : hinted()) {
                found = merge(found, of(owner).get(key));
            }
        }
        return found;
    }

    static @Nullable Datum merge(@Nullable Datum one, @Nullable Datum other) {
        return one == null ? other : other == null ? one : one.merge(other);
    }

    /**
     * Merges values into those stored for an owner.
     *
     * @return false if the disk is full, in which case nothing changed
     */
    boolean put(int owner, Map<String, Datum> more) {
        Map<String, Datum> copies = of(owner);
        List<ByteWriter> changes = new ArrayList<>();
        more.forEach((key, datum) -> {
            Datum before = copies.get(key);
            if (before == null || !merger.merge(before, datum).equals(before)) {
                // Journal the incoming value, not the merged one. For a large set, that may be a single element.
                ByteWriter change = change(HOLD, owner, key);
                Data.encode(datum, change);
                changes.add(change);
            }
        });
        return keep(changes);
    }

    /** Deletes these values unless they have changed since. It returns false if the disk is full. */
    boolean drop(int owner, Map<String, Datum> handed) {
        List<ByteWriter> changes = new ArrayList<>();
        handed.forEach((key, datum) -> {
            if (datum.equals(of(owner).get(key))) {
                changes.add(change(DROP, owner, key));
            }
        });
        return keep(changes);
    }

    /** Whether the disk has space. It makes a test write only if the last write failed. */
    boolean hasSpace() {
        return !full || keep(List.of(new ByteWriter().u8(TRY)));
    }

    private boolean keep(List<ByteWriter> changes) {
        if (!changes.isEmpty()) {
            full = !port.keep(changes);
        }
        return changes.isEmpty() || !full;
    }

    private static ByteWriter change(int kind, int owner, String key) {
        return new ByteWriter().u8(kind).varint(owner).text(key);
    }

    void start() {
        if (bugs.contains(Bug.HINT_FORGOTTEN)) {
            held.keySet().removeAll(hinted());
        }
    }

    /** Sets the listener for changes to this node's own replicas. */
    void watch(Copies.Watcher newWatcher) {
        watcher = newWatcher;
    }

    /** Notifies the watcher of a change of ownership. */
    void moved() {
        if (watcher != null) {
            watcher.moved();
        }
    }

    void apply(int kind, ByteReader change) {
        if (kind == TRY) {
            return;
        }
        int owner = change.natural();
        String key = change.text();
        Map<String, Datum> copies = held.computeIfAbsent(owner, absent -> new TreeMap<>());
        if (kind == HOLD) {
            copies.put(key, merger.merge(copies.get(key), Data.decode(change)));
        } else {
            copies.remove(key);
            if (copies.isEmpty() && owner != self) {
                held.remove(owner);
            }
        }
        if (owner == self && watcher != null) {
            watcher.changed(key, copies.get(key));
        }
    }

    /** Drops this node's own replicas except for the matching keys. Call it when applying a journal record. */
    void retain(Predicate<String> keys) {
        of(self).keySet().removeIf(Predicate.not(keys));
    }

    void save(ByteWriter to) {
        to.varint(held.size());
        held.forEach((owner, copies) -> {
            to.varint(owner).varint(copies.size());
            copies.forEach((key, datum) -> Data.encode(datum, to.text(key)));
        });
    }

    void load(ByteReader from) {
        for (int owners = from.count(); owners > 0; owners--) {
            int owner = from.natural();
            TreeMap<String, Datum> copies = new TreeMap<>();
            for (int left = from.natural(); left > 0; left--) {
                copies.put(from.text(), Data.decode(from));
            }
            held.put(owner, copies);
        }
    }
}
