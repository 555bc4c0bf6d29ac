package dev.faultline.node.paxos;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A sorted map backed by arrays, so an insertion shifts the later keys. An acceptor often scans all keys, and usually
 * looks up the same key repeatedly or, for a log, a key near the end. A lookup therefore tries the previous position
 * and the end before it searches.
 */
final class SortedArrayMap<V> {
    private final List<String> keys = new ArrayList<>();
    private final List<V> values = new ArrayList<>();
    private int recent;

    int size() {
        return keys.size();
    }

    V getOrDefault(String key, V absent) {
        int at = ceiling(key);
        return isAt(at, key) ? values.get(at) : absent;
    }

    void put(String key, V value) {
        int at = ceiling(key);
        if (isAt(at, key)) {
            values.set(at, value);
        } else {
            keys.add(at, key);
            values.add(at, value);
        }
    }

    /** Visits the entries whose keys are at least {@code from}. */
    void forEach(String from, BiConsumer<String, V> action) {
        for (int at = ceiling(from); at < size(); at++) {
            action.accept(keys.get(at), values.get(at));
        }
    }

    /** Visits the entries from {@code from} (inclusive) to {@code to} (exclusive). */
    void forEach(String from, String to, BiConsumer<String, V> action) {
        for (int at = ceiling(from); at < size() && keys.get(at).compareTo(to) < 0; at++) {
            action.accept(keys.get(at), values.get(at));
        }
    }

    void removeBefore(String key) {
        int end = ceiling(key);
        keys.subList(0, end).clear();
        values.subList(0, end).clear();
        recent = 0;
    }

    private boolean isAt(int at, String key) {
        return at < size() && keys.get(at).equals(key);
    }

    /** The index of the key, or its insertion point. */
    private int ceiling(String key) {
        if (isAt(recent, key)) {
            return recent;
        }
        if (keys.isEmpty() || keys.get(size() - 1).compareTo(key) < 0) {
            recent = size();
        } else {
            int found = Collections.binarySearch(keys, key);
            recent = found < 0 ? -found - 1 : found;
        }
        return recent;
    }
}
