package dev.faultline.node.repair;

import dev.faultline.node.datum.Data;
import dev.faultline.node.datum.Datum;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A tree of digests over ranges of key hashes, with which two nodes find their differences in few comparisons (Merkle,
 * A digital signature based on a conventional encryption function, 1987; DeCandia et al., Dynamo, 4.7).
 *
 * <p>A range's digest is the sum of its keys' digests (Bellare and Micciancio, A new paradigm for collision-free
 * hashing: incrementality at reduced cost, 1997). An update therefore costs one addition per level, and equal data
 * gives equal digests in any order of updates. A leaf splits when it has too many keys, so the depth grows with the
 * data.
 */
final class MerkleTree {
    static final int KEYS_MAX = 32;

    private static final class Node {
        long digest;
        int count;

        /** The children, or null for a leaf. */
        Node @Nullable [] parts;

        /** The digest of each key in a leaf. It is empty in an inner node. */
        final SortedMap<String, Long> keys = new TreeMap<>();

        void add(long more, int keys) {
            digest += more;
            count += keys;
            if (count == 0) {
                parts = null;
            }
        }
    }

    private final Node root = new Node();

    /** Hashes a key with FNV-1a, and mixes the result so that the leading digits depend on the whole key. */
    static long hash(String key) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ key.charAt(i)) * 0x100000001B3L;
        }
        return Data.mix(hash);
    }

    /** The digest of a key together with its copy. */
    static long digest(String key, Datum copy) {
        return Data.mix(hash(key) + Data.mix(copy.digest()));
    }

    /** Sets a key's digest, or removes the key if the digest is null. */
    void set(String key, @Nullable Long digest) {
        long hash = hash(key);
        Node leaf = root;
        int digits = 0;
        while (leaf.parts != null) {
            leaf = leaf.parts[HashRange.digit(hash, digits++)];
        }
        Long before = digest == null ? leaf.keys.remove(key) : leaf.keys.put(key, digest);
        long more = (digest == null ? 0 : digest) - (before == null ? 0 : before);
        int keys = (digest == null ? 0 : 1) - (before == null ? 0 : 1);
        Node next = root;
        for (int level = 0; level < digits; level++) {
            Node part = next.parts == null ? leaf : next.parts[HashRange.digit(hash, level)];
            next.add(more, keys);
            next = part;
        }
        leaf.add(more, keys);
        if (leaf.keys.size() > KEYS_MAX && digits < HashRange.DIGITS_MAX) {
            divide(leaf, digits);
        }
    }

    private static void divide(Node node, int digits) {
        Node[] parts = new Node[HashRange.PARTS];
        for (int digit = 0; digit < parts.length; digit++) {
            parts[digit] = new Node();
        }
        node.keys.forEach((key, digest) -> {
            Node part = parts[HashRange.digit(hash(key), digits)];
            part.keys.put(key, digest);
            part.add(digest, 1);
        });
        node.keys.clear();
        node.parts = parts;
    }

    long digest(HashRange range) {
        return node(range).digest;
    }

    int count(HashRange range) {
        return node(range).count;
    }

    /** The digests of the copies in a range, by key. */
    SortedMap<String, Long> keys(HashRange range) {
        Node node = node(range);
        if (node.parts == null) {
            return Collections.unmodifiableSortedMap(node.keys);
        }
        SortedMap<String, Long> all = new TreeMap<>();
        for (int digit = 0; digit < HashRange.PARTS; digit++) {
            all.putAll(keys(range.part(digit)));
        }
        return all;
    }

    private Node node(HashRange range) {
        Node node = root;
        for (int digits = 0; digits < range.digits(); digits++) {
            if (node.parts == null) {
                return within(node, range);
            }
            node = node.parts[HashRange.digit(range.start(), digits)];
        }
        return node;
    }

    /** Builds a temporary node for a subrange of a leaf. */
    private static Node within(Node undivided, HashRange range) {
        Node part = new Node();
        undivided.keys.forEach((key, digest) -> {
            if (range.holds(hash(key))) {
                part.keys.put(key, digest);
                part.add(digest, 1);
            }
        });
        return part;
    }
}
