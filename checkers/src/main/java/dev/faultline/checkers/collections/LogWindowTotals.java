package dev.faultline.checkers.collections;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The final content of the logs, with the running total of each window at every offset. */
final class LogWindowTotals {
    /** The window of one key that starts at the given second. */
    record Window(long key, long start) {
        static final Comparator<Window> EARLIEST_FIRST =
                Comparator.comparingLong(Window::start).thenComparingLong(Window::key);
    }

    /** How many events, and the sum of their amounts. */
    record Total(long count, long sum) {
        static final Total NOTHING = new Total(0, 0);

        Total plus(Total other) {
            return new Total(count + other.count, sum + other.sum);
        }

        @Override
        public String toString() {
            return ExplanationFormat.count(count, "event", "events") + " with a sum of " + ExplanationFormat.count(sum);
        }
    }

    private final Map<List<Long>, List<Long>> offsets = new LinkedHashMap<>();
    private final Map<Window, NavigableMap<Long, Total>> runningTotals = new HashMap<>();

    /** @param entries each {@code [offset key id second amount]} */
    LogWindowTotals(List<List<Long>> entries, long widthSeconds) {
        entries.stream().sorted(Comparator.comparing(entry -> entry.get(0))).forEach(entry -> {
            long offset = entry.get(0);
            offsets.computeIfAbsent(entry.subList(1, 5), any -> new ArrayList<>())
                    .add(offset);
            Window window = new Window(entry.get(1), Math.floorDiv(entry.get(3), widthSeconds) * widthSeconds);
            NavigableMap<Long, Total> totals = runningTotals.computeIfAbsent(window, any -> new TreeMap<>());
            Total before = totals.isEmpty() ? Total.NOTHING : totals.lastEntry().getValue();
            totals.put(offset, before.plus(new Total(1, entry.get(4))));
        });
    }

    /** The distinct events, in the form in which they were sent. */
    Set<List<Long>> events() {
        return offsets.keySet();
    }

    List<Long> offsetsOf(List<Long> event) {
        return offsets.getOrDefault(event, List.of());
    }

    /** The windows that have events below these offsets. */
    Map<Window, Total> below(List<Long> reach) {
        Map<Window, Total> windows = new HashMap<>();
        runningTotals.forEach((window, totals) -> {
            Map.Entry<Long, Total> last = totals.lowerEntry(ofKey(reach, window.key()));
            if (last != null) {
                windows.put(window, last.getValue());
            }
        });
        return windows;
    }

    /** The offset for a key. A key without a reported offset gets 0, so none of its events count. */
    static long ofKey(List<Long> reach, long key) {
        return key >= 0 && key < reach.size() ? reach.get((int) key) : 0;
    }
}
