package dev.faultline.node.repair;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.repair.RepairMessage.Compare;
import dev.faultline.node.repair.RepairMessage.Compared;
import dev.faultline.node.repair.RepairMessage.Exchange;
import dev.faultline.node.repair.RepairMessage.Exchanged;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One Merkle tree comparison with a peer, from the root digest down to the values that differ. This node sends one
 * request at a time, and the peer keeps no state. A lost message ends the comparison, and the next one finds the
 * remaining differences.
 */
final class TreeComparison {
    private static final int RANGES_AT_ONCE = 64;
    private static final int KEYS_AT_ONCE = 64;

    final int peer;
    private final Copies copies;
    private final MerkleTree tree;
    private final boolean skipsHalf;
    private final Deque<HashRange> ranges = new ArrayDeque<>();
    private final SortedSet<String> keys = new TreeSet<>();
    private long number;
    private int differing;

    /**
     * Starts a comparison.
     *
     * @param number the base of the request IDs, which must not match a late reply
     * @param skipsHalf whether to ignore half of the keys, which is a seeded bug
     */
    TreeComparison(int peer, long number, Copies copies, MerkleTree tree, boolean skipsHalf) {
        this.peer = peer;
        this.number = number;
        this.copies = copies;
        this.tree = tree;
        this.skipsHalf = skipsHalf;
        ranges.add(HashRange.ALL);
    }

    /** The next request, or null if the comparison is complete. */
    @Nullable
    RepairMessage next() {
        number++;
        if (!ranges.isEmpty()) {
            SortedMap<HashRange, Long> digests = new TreeMap<>();
            while (!ranges.isEmpty() && digests.size() < RANGES_AT_ONCE) {
                HashRange range = ranges.remove();
                digests.put(range, tree.digest(range));
            }
            return new Compare(number, digests);
        }
        return keys.isEmpty() ? null : exchange();
    }

    private Exchange exchange() {
        SortedMap<String, Datum> given = new TreeMap<>();
        SortedSet<String> wanted = new TreeSet<>();
        for (Iterator<String> next = keys.iterator(); next.hasNext() && given.size() + wanted.size() < KEYS_AT_ONCE; ) {
            String key = next.next();
            Datum copy = copies.held().get(key);
            if (copy == null) {
                wanted.add(key);
            } else {
                given.put(key, copy);
            }
            next.remove();
        }
        differing += given.size() + wanted.size();
        return new Exchange(number, given, wanted);
    }

    /** Whether a reply matches the last request. */
    boolean awaits(int by, long answered) {
        return by == peer && answered == number;
    }

    void take(Compared answer) {
        answer.parts().forEach((part, digest) -> {
            if (tree.digest(part) != digest) {
                ranges.add(part);
            }
        });
        answer.keys().forEach((range, theirs) -> {
            SortedMap<String, Long> mine = tree.keys(range);
            SortedSet<String> all = new TreeSet<>(mine.keySet());
            all.addAll(theirs.keySet());
            all.removeIf(key -> theirs.containsKey(key) && theirs.get(key).equals(mine.get(key)));
            keys.addAll(all);
        });
        if (skipsHalf) {
            keys.removeIf(key -> MerkleTree.hash(key) >= 0);
        }
    }

    /** How many copies differed so far. */
    int differing() {
        return differing;
    }

    // The peer's side.

    static Compared answer(Compare request, MerkleTree tree) {
        SortedMap<HashRange, Long> parts = new TreeMap<>();
        SortedMap<HashRange, SortedMap<String, Long>> keys = new TreeMap<>();
        request.digests().forEach((range, digest) -> {
            if (tree.digest(range) == digest) {
                return;
            }
            if (tree.count(range) <= MerkleTree.KEYS_MAX || range.digits() == HashRange.DIGITS_MAX) {
                keys.put(range, tree.keys(range));
                return;
            }
            for (int digit = 0; digit < HashRange.PARTS; digit++) {
                HashRange part = range.part(digit);
                parts.put(part, tree.digest(part));
            }
        });
        return new Compared(request.number(), parts, keys);
    }

    /** Builds the reply. The request's values must have been merged already. */
    static Exchanged answer(Exchange request, Copies copies) {
        SortedMap<String, Datum> more = new TreeMap<>();
        request.wanted().forEach(key -> add(key, copies, more));
        request.copies().forEach((key, given) -> {
            if (!given.equals(copies.held().get(key))) {
                add(key, copies, more);
            }
        });
        return new Exchanged(request.number(), more);
    }

    private static void add(String key, Copies copies, SortedMap<String, Datum> to) {
        Datum copy = copies.held().get(key);
        if (copy != null) {
            to.put(key, copy);
        }
    }
}
