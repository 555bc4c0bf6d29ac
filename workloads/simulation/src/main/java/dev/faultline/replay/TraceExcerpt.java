package dev.faultline.replay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Keeps a limited number of consecutive items around a time. If there are enough items, a quarter of them follow that time. */
final class TraceExcerpt<T> {
    private final int limit;
    private final long focus;
    private final ToLongFunction<T> time;
    private final Deque<T> items = new ArrayDeque<>();
    private int later;
    private long from = Long.MIN_VALUE;
    private long to = Long.MAX_VALUE;

    TraceExcerpt(int limit, long focus, ToLongFunction<T> time) {
        this.limit = limit;
        this.focus = focus;
        this.time = time;
    }

    /** Adds the next item in time order, and returns the item that was discarded for it, which may be the new one. */
    Optional<T> add(T item) {
        items.add(item);
        later += time.applyAsLong(item) > focus ? 1 : 0;
        if (items.size() <= limit) {
            return Optional.empty();
        }
        if (later > limit / 4) {
            to = Math.min(to, time.applyAsLong(item));
            return Optional.of(items.removeLast());
        }
        from = time.applyAsLong(items.getFirst());
        return Optional.of(items.removeFirst());
    }

    List<T> items() {
        return List.copyOf(items);
    }

    /** No item is missing between this time and {@link #to}. */
    long from() {
        return from;
    }

    long to() {
        return to;
    }
}
