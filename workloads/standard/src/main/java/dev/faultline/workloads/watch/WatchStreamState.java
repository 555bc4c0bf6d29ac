package dev.faultline.workloads.watch;

import static dev.faultline.workloads.watch.WatchOperationAdapter.field;
import static dev.faultline.workloads.watch.WatchOperationAdapter.list;
import static dev.faultline.workloads.watch.WatchOperationAdapter.number;
import static dev.faultline.workloads.watch.WatchOperationAdapter.tuple;
import static dev.faultline.workloads.watch.WatchOperationAdapter.with;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.harness.operation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a client knows about its stream of watches. A generator remembers only a client's last result, so each poll
 * carries this state in its argument. The checker ignores it.
 *
 * @param limit the limit of the last poll, or 0 before the first
 */
record WatchStreamState(List<Cursor> cursors, boolean slow, long limit, boolean broken) {
    /** @param resumeAt the revision from which a new watch would continue this one */
    record Cursor(@Nullable Object key, long resumeAt, boolean compacted) {}

    /** The state after a watch or a poll that returned this value. */
    static WatchStreamState after(@Nullable Object result) {
        List<Cursor> cursors = new ArrayList<>();
        boolean slow = WatchOperationAdapter.isSet(result, "slow");
        if (field(result, "revisions") instanceof List<?> revisions) {
            for (Object each : list(field(result, "watches"))) {
                Object from = list(each).get(1);
                long start = from == null ? number(revisions.get(cursors.size())) + 1 : number(from);
                cursors.add(new Cursor(list(each).get(0), start, false));
            }
            return new WatchStreamState(cursors, slow, 0, false);
        }
        for (Object each : list(field(result, "cursors"))) {
            List<?> cursor = list(each);
            cursors.add(new Cursor(cursor.get(0), number(cursor.get(1)), cursor.size() > 2));
        }
        for (Object each : list(field(result, "responses"))) {
            List<?> response = list(each);
            int watch = (int) number(response.get(0));
            cursors.set(watch, advance(cursors.get(watch), name(response.get(1)), response.get(2)));
        }
        return new WatchStreamState(cursors, slow, number(field(result, "limit")), field(result, "broken") != null);
    }

    private static Cursor advance(Cursor cursor, String kind, @Nullable Object body) {
        if (cursor.compacted) {
            return cursor;
        }
        if (kind.equals(WatchOperationAdapter.COMPACTED.name())) {
            return new Cursor(cursor.key, number(body), true);
        }
        if (kind.equals(WatchOperationAdapter.PROGRESS.name())) {
            return new Cursor(cursor.key, Math.max(cursor.resumeAt, number(body) + 1), false);
        }
        List<?> events = list(body);
        return events.isEmpty()
                ? cursor
                : new Cursor(
                        cursor.key, number(list(events.get(events.size() - 1)).get(0)) + 1, false);
    }

    private static String name(@Nullable Object word) {
        return word instanceof Keyword keyword ? keyword.name() : String.valueOf(word);
    }

    long canceled() {
        return cursors.stream().filter(Cursor::compacted).count();
    }

    /** Whether every watch has delivered its changes up to this revision. */
    boolean hasPassed(long revision) {
        return cursors.stream().allMatch(cursor -> cursor.resumeAt > revision);
    }

    /** Continues every watch where it stopped. A canceled watch continues at exactly the compacted revision. */
    Operation resume(boolean slowly) {
        return watch(cursors.stream().map(c -> tuple(c.key, c.resumeAt)).toList(), slowly);
    }

    /** @param watches each as {@code [key from]} */
    static Operation watch(List<?> watches, boolean slow) {
        return new Operation("watch", flagged(with(Map.of(), "watches", watches), "slow", slow));
    }

    Operation poll(long max, boolean progress) {
        List<?> state = cursors.stream()
                .map(c -> c.compacted
                        ? tuple(c.key, c.resumeAt, WatchOperationAdapter.COMPACTED)
                        : tuple(c.key, c.resumeAt))
                .toList();
        Object request = with(with(Map.of(), "limit", max), "cursors", state);
        return new Operation("poll", flagged(flagged(request, "slow", slow), "progress", progress));
    }

    private static Object flagged(Object map, String flag, boolean set) {
        return set ? with(map, flag, true) : map;
    }
}
