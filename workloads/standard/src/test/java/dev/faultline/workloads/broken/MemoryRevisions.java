package dev.faultline.workloads.broken;

import dev.faultline.harness.client.OneTimeWatches;
import dev.faultline.harness.client.Watches;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Keys whose changes are numbered and can be watched. The history is never discarded. */
final class MemoryRevisions {
    private final List<Watches.Event> history = new ArrayList<>();
    private final Map<Long, Watches.Event> present = new TreeMap<>();
    private long revision = 1;

    Watches watches() {
        class Streaming extends MemoryStore.Session implements Watches {
            private final List<Watch> open = new ArrayList<>();

            @Override
            public Written write(List<Change> changes) {
                List<Change> made = changes.stream()
                        .filter(change -> change.value() != null || present.containsKey(change.key()))
                        .toList();
                revision += made.isEmpty() ? 0 : 1;
                for (Change change : made) {
                    Event event = new Event(revision, change);
                    history.add(event);
                    present.compute(change.key(), (key, old) -> change.value() == null ? null : event);
                }
                return new Written(revision, made);
            }

            @Override
            public Snapshot read() {
                return new Snapshot(revision, List.copyOf(present.values()));
            }

            @Override
            public void compact(long before) {}

            @Override
            public List<Long> watch(List<Watch> watches, boolean slow) {
                open.clear();
                watches.forEach(watch ->
                        open.add(new Watch(watch.key(), Objects.requireNonNullElse(watch.from(), revision + 1))));
                return Collections.nCopies(watches.size(), revision);
            }

            @Override
            public Polled poll(int limit, boolean progress) {
                List<Response> responses = new ArrayList<>();
                for (int i = 0; i < open.size(); i++) {
                    Long key = open.get(i).key();
                    long from = Objects.requireNonNull(open.get(i).from());
                    List<Event> events = history.stream()
                            .filter(event -> event.revision() >= from
                                    && (key == null || key == event.change().key()))
                            .toList();
                    if (!events.isEmpty()) {
                        responses.add(new Events(i, events));
                        open.set(i, new Watch(key, revision + 1));
                    }
                }
                return new Polled(responses, null);
            }
        }
        return new Streaming();
    }

    /** The value of a key is the number of its writes. */
    OneTimeWatches oneTimeWatches() {
        class Observing extends MemoryStore.Session implements OneTimeWatches {
            private final Set<Long> watched = new HashSet<>();
            private int seen;

            @Override
            public void create(long key) {}

            @Override
            public Version write(long key) {
                Watches.Event event = new Watches.Event(
                        ++revision, new Watches.Change(key, version(key).writes() + 1));
                history.add(event);
                present.put(key, event);
                return version(key);
            }

            private Version version(long key) {
                Watches.Event last = present.get(key);
                return last == null
                        ? new Version(0, 1)
                        : new Version(Objects.requireNonNull(last.change().value()), last.revision());
            }

            @Override
            public Observed observe(long key) {
                List<Long> notified = new ArrayList<>();
                for (; seen < history.size(); seen++) {
                    long changed = history.get(seen).change().key();
                    if (watched.remove(changed)) {
                        notified.add(changed);
                    }
                }
                watched.add(key);
                return new Observed(version(key), notified, false);
            }
        }
        return new Observing();
    }
}
