package dev.faultline.checkers.online;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.HistoryBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The events of one object so far, possibly compacted. */
final class ObjectPrefix {
    private HistoryBuilder events = new HistoryBuilder();
    private int size;
    private int sizeAtLastCheck;
    private long weight;

    /** Adds the event and returns its weight, an estimate of the memory that it takes. */
    long add(Event event) {
        events.add(event);
        size++;
        long more = Math.max(1, leaves(event.value()) - 1);
        weight += more;
        return more;
    }

    /** Counts the scalars in a value. The caller subtracts one, so that a key adds no weight. */
    private static long leaves(@Nullable Object value) {
        if (value instanceof Collection<?> elements) {
            return elements.stream().mapToLong(ObjectPrefix::leaves).sum();
        }
        return value instanceof Map<?, ?> map ? map.size() : 1;
    }

    int size() {
        return size;
    }

    History history() {
        return events.build();
    }

    void markChecked() {
        sizeAtLastCheck = size;
    }

    boolean hasGrownBy(double growth) {
        return size - sizeAtLastCheck >= growth * sizeAtLastCheck;
    }

    /** Discards the events that later checks do not need, and returns the weight that this frees. */
    long cut(PrefixCompactor cut) {
        List<Event> left = cut.left(history().events());
        if (left.size() >= size) {
            return 0;
        }
        long before = weight;
        events = new HistoryBuilder();
        size = 0;
        weight = 0;
        left.forEach(this::add);
        sizeAtLastCheck = size;
        return before - weight;
    }
}
