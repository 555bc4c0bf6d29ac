package dev.faultline.workloads.watch;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.harness.client.Watches;
import dev.faultline.harness.client.Watches.Change;
import dev.faultline.harness.client.Watches.Event;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Translates between the operations in a history and the calls of {@link Watches}. */
final class WatchOperationAdapter {
    static final Keyword EVENTS = Keyword.of("events");
    static final Keyword PROGRESS = Keyword.of("progress");
    static final Keyword COMPACTED = Keyword.of("compacted");

    private WatchOperationAdapter() {}

    /** Returns the value of the completion. A watch and a poll repeat their arguments in it. */
    static @Nullable Object perform(Watches store, String function, @Nullable Object value) throws Exception {
        return switch (function) {
            case "write" -> write(store, list(value));
            case "read" -> {
                Watches.Snapshot snapshot = store.read();
                yield with(with(Map.of(), "revision", snapshot.revision()), "keys", events(snapshot.keys()));
            }
            case "compact" -> {
                store.compact(number(value));
                yield value;
            }
            case "watch" -> {
                List<Watches.Watch> watches = list(field(value, "watches")).stream()
                        .map(WatchOperationAdapter::list)
                        .map(pair -> new Watches.Watch((Long) pair.get(0), (Long) pair.get(1)))
                        .toList();
                yield with(value, "revisions", store.watch(watches, isSet(value, "slow")));
            }
            case "poll" -> poll(store, value);
            default -> throw new IllegalArgumentException("no function " + function);
        };
    }

    private static Object write(Watches store, List<?> pairs) throws Exception {
        Watches.Written written = store.write(pairs.stream()
                .map(WatchOperationAdapter::list)
                .map(pair -> new Change(number(pair.get(0)), (Long) pair.get(1)))
                .toList());
        List<?> changes = written.changes().stream()
                .map(change -> tuple(change.key(), change.value()))
                .toList();
        return with(with(Map.of(), "revision", written.revision()), "changes", changes);
    }

    private static Object poll(Watches store, @Nullable Object request) throws Exception {
        Watches.Polled polled = store.poll((int) number(field(request, "limit")), isSet(request, "progress"));
        Object result = with(
                request,
                "responses",
                polled.responses().stream().map(WatchOperationAdapter::response).toList());
        String broken = polled.broken();
        return broken == null ? result : with(result, "broken", broken);
    }

    private static List<?> response(Watches.Response response) {
        long watch = response.watch();
        if (response instanceof Watches.Events events) {
            return List.of(watch, EVENTS, events(events.events()));
        }
        return response instanceof Watches.Progress progress
                ? List.of(watch, PROGRESS, progress.revision())
                : List.of(watch, COMPACTED, ((Watches.Compacted) response).revision());
    }

    private static List<?> events(List<Event> events) {
        return events.stream()
                .map(event -> tuple(
                        event.revision(), event.change().key(), event.change().value()))
                .toList();
    }

    /** A copy of the map with one more entry. The entries keep their order, so that a seed gives one history. */
    static Map<Object, Object> with(@Nullable Object map, String name, Object value) {
        Map<Object, Object> more = new LinkedHashMap<>((Map<?, ?>) Objects.requireNonNull(map));
        more.put(Keyword.of(name), value);
        return more;
    }

    /** Client programs answer in JSON, whose keys are strings. */
    static @Nullable Object field(@Nullable Object value, String name) {
        if (!(value instanceof Map<?, ?> map)) {
            return null;
        }
        Object found = map.get(Keyword.of(name));
        return found != null ? found : map.get(name);
    }

    static boolean isSet(@Nullable Object value, String name) {
        return field(value, name) instanceof Boolean set && set;
    }

    static List<@Nullable Object> tuple(@Nullable Object... parts) {
        return Arrays.asList(parts);
    }

    static List<?> list(@Nullable Object value) {
        return (List<?>) Objects.requireNonNull(value);
    }

    static long number(@Nullable Object value) {
        return ((Number) Objects.requireNonNull(value)).longValue();
    }
}
