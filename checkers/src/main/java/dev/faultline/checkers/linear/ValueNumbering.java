package dev.faultline.checkers.linear;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import org.jspecify.annotations.Nullable;

/** Assigns consecutive numbers to distinct values. */
final class ValueNumbering<T> {
    private static final int NONE = -1;

    private final Object2IntOpenHashMap<T> numbers = new Object2IntOpenHashMap<>();

    ValueNumbering() {
        numbers.defaultReturnValue(NONE);
    }

    int of(@Nullable T item) {
        int fresh = numbers.size();
        int known = numbers.putIfAbsent(item, fresh);
        return known == NONE ? fresh : known;
    }

    int count() {
        return numbers.size();
    }
}
