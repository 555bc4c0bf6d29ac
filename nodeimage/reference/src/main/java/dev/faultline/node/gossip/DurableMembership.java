package dev.faultline.node.gossip;

import dev.faultline.node.wire.ByteReader;
import dev.faultline.node.wire.ByteWriter;
import dev.faultline.node.wire.MalformedException;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The durable gossip state: the status of every node, including those that left, and this node's incarnation. */
final class DurableMembership {
    private static final int STANDING = 1;
    private static final int INCARNATION = 2;
    /** Any large odd number works. This is the multiplier of Knuth's MMIX. */
    private static final long HASH_FACTOR = 6364136223846793005L;

    private final SortedMap<Integer, MemberStatus> standings = new TreeMap<>();
    private long incarnation;
    private long version;
    private SortedSet<Integer> members = new TreeSet<>();
    private SortedSet<Integer> serving = new TreeSet<>();

    private final SortedMap<Integer, String> spares = new TreeMap<>();

    /** The last {@code waiting} initial nodes are spares, but the first node is always a member. */
    DurableMembership(SortedMap<Integer, String> initialMembers, int waiting) {
        initialMembers.forEach((id, address) -> {
            if (standings.size() < Math.max(1, initialMembers.size() - waiting)) {
                standings.put(id, MemberStatus.initial(address));
            } else {
                spares.put(id, address);
            }
        });
        count();
    }

    /** The first spare that never was a member; null when there is none. */
    @Nullable
    Integer spare() {
        return spares.keySet().stream()
                .filter(id -> !standings.containsKey(id))
                .findFirst()
                .orElse(null);
    }

    /** The initial status of a spare that joins. */
    MemberStatus joining(int spare) {
        return MemberStatus.newcomer(spares.getOrDefault(spare, ""));
    }

    /** The status of every node that has ever been a member. */
    SortedMap<Integer, MemberStatus> standings() {
        return standings;
    }

    @Nullable
    MemberStatus standing(int id) {
        return standings.get(id);
    }

    /** Whether this status is newer than the stored one. */
    boolean isFresh(int id, MemberStatus status) {
        MemberStatus known = standings.get(id);
        return known == null || status.supersedes(known);
    }

    /** The highest incarnation that a process of this node has had. */
    long incarnation() {
        return incarnation;
    }

    /** A hash of all standings. */
    long version() {
        return version;
    }

    SortedSet<Integer> members() {
        return members;
    }

    SortedSet<Integer> serving() {
        return serving;
    }

    static ByteWriter standing(int id, MemberStatus status) {
        ByteWriter change = new ByteWriter().u8(STANDING).varint(id);
        status.encode(change);
        return change;
    }

    static ByteWriter incarnation(long incarnation) {
        return new ByteWriter().u8(INCARNATION).varint(incarnation);
    }

    void apply(ByteReader change) {
        int kind = change.u8();
        switch (kind) {
            case STANDING -> {
                standings.put(change.natural(), MemberStatus.decode(change));
                count();
            }
            case INCARNATION -> incarnation = change.varint();
            default -> throw new MalformedException("no change of kind " + kind);
        }
    }

    void save(ByteWriter to) {
        to.varint(incarnation).varint(standings.size());
        standings.forEach((id, status) -> {
            to.varint(id);
            status.encode(to);
        });
    }

    void load(ByteReader from) {
        incarnation = from.varint();
        standings.clear();
        for (int left = from.count(); left > 0; left--) {
            standings.put(from.natural(), MemberStatus.decode(from));
        }
        count();
    }

    private void count() {
        SortedSet<Integer> all = new TreeSet<>();
        SortedSet<Integer> ready = new TreeSet<>();
        version = 1;
        standings.forEach((id, status) -> {
            version = (version + id) * HASH_FACTOR + status.step();
            version = version * HASH_FACTOR + status.address().hashCode();
            if (status.member()) {
                all.add(id);
            }
            if (status.serves()) {
                ready.add(id);
            }
        });
        members = Collections.unmodifiableSortedSet(all);
        serving = Collections.unmodifiableSortedSet(ready);
    }
}
