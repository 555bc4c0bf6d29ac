package dev.faultline.node.replicas;

import dev.faultline.node.Bug;
import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import java.util.Set;
import java.util.SortedSet;

/** The durable record of this node's epoch, and of which data it still has to fetch. */
final class DurableEpochState {
    static final int FOLLOWED = 10;
    static final int CAUGHT_UP = 11;
    static final int SETTLED = 12;

    private final int self;
    private final int copies;
    private final ReplicaStore store;
    private final boolean servesEarly;

    private Epoch epoch = Epoch.NONE;
    private EpochRings rings;
    private MissingData lack = MissingData.NOTHING;

    /** Whether it has all of its data from the previous epoch, so that other nodes may fetch from it. */
    private boolean source;

    /** Whether it may hold copies of keys that it does not own any more. */
    private boolean leftovers;

    private enum MissingData {
        NOTHING,
        /** Copies of keys that it did not own in the epoch before. */
        GAINED,
        ALL
    }

    DurableEpochState(int self, int copies, ReplicaStore store, Set<Bug> bugs) {
        this.self = self;
        this.copies = copies;
        this.store = store;
        this.servesEarly = bugs.contains(Bug.JOINER_SERVES_EARLY);
        this.rings = new EpochRings(epoch, copies);
    }

    Epoch epoch() {
        return epoch;
    }

    EpochRings rings() {
        return rings;
    }

    boolean owns(String key) {
        return rings.owners(key).contains(self);
    }

    /** Whether it has all the data that it owns. */
    boolean whole() {
        return lack == MissingData.NOTHING;
    }

    /** Whether it must also fetch the keys that it owned in the previous epoch, because it never caught up in it. */
    boolean lacksAll() {
        return lack == MissingData.ALL;
    }

    /** Whether it can serve reads of a key. */
    boolean has(String key) {
        return whole() || (lack == MissingData.GAINED && rings.ownersBefore(key).contains(self));
    }

    boolean source() {
        return source;
    }

    /** The nodes that may still send data: the members and, until they have all caught up, the previous members. */
    SortedSet<Integer> sources() {
        SortedSet<Integer> sources = epoch.nodes();
        if (leftovers) {
            sources.addAll(epoch.before());
        }
        return sources;
    }

    boolean leftovers() {
        return leftovers;
    }

    void apply(int kind, ByteReader change) {
        switch (kind) {
            case FOLLOWED -> enter(Epoch.decode(change));
            case CAUGHT_UP -> lack = MissingData.NOTHING;
            default -> {
                source = false;
                leftovers = false;
                store.retain(this::owns);
            }
        }
    }

    private void enter(Epoch next) {
        boolean follows = next.number() == epoch.number() + 1;
        boolean rejoined = next.members().getOrDefault(self, 0L) > epoch.number() + 1;
        source = follows && whole();
        leftovers = next.number() > 1;
        if (!next.has(self) || next.number() == 1 || servesEarly) {
            lack = MissingData.NOTHING;
        } else {
            lack = source ? MissingData.GAINED : MissingData.ALL;
        }
        epoch = next;
        rings = new EpochRings(next, copies);
        if (next.number() > 1) {
            // Drop data from older epochs, which could bring back values that have since been deleted.
            store.retain(key -> !rejoined && rings.ownersBefore(key).contains(self));
        }
    }

    void save(ByteWriter to) {
        epoch.encode(to);
        to.u8(lack.ordinal()).bool(source).bool(leftovers);
    }

    void load(ByteReader from) {
        epoch = Epoch.decode(from);
        rings = new EpochRings(epoch, copies);
        lack = MissingData.values()[from.u8()];
        source = from.bool();
        leftovers = from.bool();
    }
}
