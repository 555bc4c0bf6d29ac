package dev.faultline.checkers.collections;

import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Interns elements and numbers them from 0 in order of first occurrence, with a fast path for integers. */
final class ElementInterner {
    static final int NONE = -1;

    private final Long2IntOpenHashMap longs = new Long2IntOpenHashMap();
    private final Object2IntOpenHashMap<@Nullable Object> others = new Object2IntOpenHashMap<>();
    private final List<@Nullable Object> elements = new ArrayList<>();

    ElementInterner() {
        longs.defaultReturnValue(NONE);
        others.defaultReturnValue(NONE);
    }

    /** The number of an element, a new one if it has none yet. */
    int add(@Nullable Object element) {
        int number = find(element);
        if (number == NONE) {
            number = elements.size();
            elements.add(element);
            if (element instanceof Long whole) {
                longs.put(whole.longValue(), number);
            } else {
                others.put(element, number);
            }
        }
        return number;
    }

    /** The number of an element, or {@link #NONE}. */
    int find(@Nullable Object element) {
        return element instanceof Long whole ? longs.get(whole.longValue()) : others.getInt(element);
    }

    @Nullable
    Object element(int number) {
        return elements.get(number);
    }

    int size() {
        return elements.size();
    }
}
