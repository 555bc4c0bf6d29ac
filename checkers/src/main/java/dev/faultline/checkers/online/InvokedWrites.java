package dev.faultline.checkers.online;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.Keyword;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the writes that have been invoked, by key. A read of any other value is not yet a violation, because without
 * real-time order it may observe a later write.
 */
final class InvokedWrites {
    private static final Set<String> WRITES = Set.of("append", "w", "write");

    private final Set<List<@Nullable Object>> begun = new HashSet<>();

    void clear() {
        begun.clear();
    }

    /** Returns the event, or an info in its place if it reads a value whose write has not been invoked yet. */
    Event explained(Event event) {
        if (event.type() == EventType.INVOKE) {
            scan(event, true);
            return event;
        }
        return event.type() != EventType.OK || scan(event, false)
                ? event
                : new Event(
                        -1, EventType.INFO, event.process(), event.function(), null, event.time(), null, event.extra());
    }

    /** Records the writes of an invocation. For a completion, returns whether all values read were recorded. */
    private boolean scan(Event event, boolean invocation) {
        if (!(event.value() instanceof List<?> value)) {
            return true;
        }
        boolean known = true;
        for (List<?> step : steps(event.function(), value)) {
            boolean writes = WRITES.contains(name(step.get(0)));
            if (invocation && writes) {
                begun.add(Arrays.asList(step.get(1), step.get(2)));
            } else if (!invocation && !writes) {
                known &= isKnown(step.get(1), step.get(2));
            }
        }
        return known;
    }

    /** The steps {@code [f k v]} of a transaction. An operation on a single register counts as one step. */
    private static List<List<?>> steps(String function, List<?> value) {
        if (value.size() == 2 && !(value.get(0) instanceof List<?>)) {
            return List.of(Arrays.asList(function, value.get(0), value.get(1)));
        }
        return value.stream()
                .filter(step -> step instanceof List<?> parts && parts.size() == 3)
                .<List<?>>map(step -> (List<?>) step)
                .toList();
    }

    private static String name(@Nullable Object function) {
        return function instanceof Keyword keyword ? keyword.name() : String.valueOf(function);
    }

    private boolean isKnown(@Nullable Object key, @Nullable Object found) {
        if (found instanceof List<?> elements) {
            return elements.stream().allMatch(element -> begun.contains(Arrays.asList(key, element)));
        }
        return found == null || begun.contains(Arrays.asList(key, found));
    }
}
