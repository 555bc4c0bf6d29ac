package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Register;
import dev.faultline.node.datum.Stamp;
import dev.faultline.node.repair.Copies;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Exposes this node's replicas to anti-entropy repair. */
record AntiEntropyAdapter(int self, ReplicaStore store, EpochTransitions epochs, WriteTimestamps stamps)
        implements Copies {
    @Override
    public Map<String, Datum> held() {
        return Collections.unmodifiableMap(store.of(self));
    }

    @Override
    public Set<Integer> holders(String key) {
        return new TreeSet<>(epochs.owners(key));
    }

    @Override
    public Set<Integer> nodes() {
        return epochs.own().sources();
    }

    @Override
    public boolean merge(SortedMap<String, Datum> others) {
        SortedMap<String, Datum> own = new TreeMap<>(others);
        own.keySet().removeIf(key -> !epochs.own().owns(key));
        return store.put(self, own);
    }

    /**
     * Purges only tombstones. Values that were deleted while this node was not a member are dropped when it rejoins
     * ({@link EpochTransitions}). Until another owner replaces it, it must keep the data that it has acknowledged.
     */
    @Override
    public boolean forget(SortedMap<String, Stamp> registers) {
        SortedMap<String, Datum> known = new TreeMap<>();
        registers.forEach((key, stamp) -> {
            if (store.of(self).get(key) instanceof Register register
                    && register.tombstone()
                    && register.stamp().equals(stamp)) {
                known.put(key, register);
            }
        });
        return store.drop(self, known);
    }

    /** Also true for a leftover replica of a key that this node no longer owns. */
    @Override
    public boolean hinted(String key) {
        return store.hinted().stream().anyMatch(owner -> store.of(owner).containsKey(key))
                || (store.of(self).containsKey(key) && !epochs.own().owns(key));
    }

    @Override
    public void stampAfter(long time) {
        stamps.after(time);
    }

    @Override
    public void watch(Watcher watcher) {
        store.watch(watcher);
    }
}
