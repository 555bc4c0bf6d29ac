package dev.faultline.checkers.collections;

import dev.faultline.checkers.collections.LogWindowTotals.Total;
import dev.faultline.checkers.collections.LogWindowTotals.Window;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@code sums} operation.
 *
 * @param reach for each key, the offset below which the system claims to have counted all events
 * @param lagMillis the reported lag; negative if none was reported
 */
record ReportedWindowSums(Operation read, List<Long> reach, Map<Window, Total> windows, long lagMillis) {
    private static final String FORM = "[[offset ...] [[key start count sum] ...] lag], with no window twice";

    static ReportedWindowSums of(Operation read) {
        if (!(read.result() instanceof List<?> parts && parts.size() == 3 && parts.get(0) instanceof List<?> reach)) {
            throw malformed(read, FORM);
        }
        Map<Window, Total> windows = new HashMap<>();
        for (List<Long> row : rows(read, parts.get(1), 4, FORM)) {
            if (windows.put(new Window(row.get(0), row.get(1)), new Total(row.get(2), row.get(3))) != null) {
                throw malformed(read, FORM);
            }
        }
        return new ReportedWindowSums(
                read, numbers(read, reach, reach.size(), FORM), windows, parts.get(2) instanceof Long lag ? lag : -1);
    }

    /** A window whose reported total differs from the replayed log. */
    record Difference(Window window, Total shown, Total replayed) {
        @Override
        public String toString() {
            return "the window of key " + window.key() + " from second " + window.start() + " shows " + shown
                    + ", and the log has " + replayed;
        }
    }

    List<Difference> differences(LogWindowTotals log) {
        Map<Window, Total> replayed = log.below(reach);
        return Stream.concat(windows.keySet().stream(), replayed.keySet().stream())
                .distinct()
                .map(window -> new Difference(
                        window,
                        windows.getOrDefault(window, Total.NOTHING),
                        replayed.getOrDefault(window, Total.NOTHING)))
                .filter(each -> !each.shown().equals(each.replayed()))
                .sorted(Comparator.comparing(Difference::window, Window.EARLIEST_FIRST))
                .toList();
    }

    static List<List<Long>> rows(Operation of, @Nullable Object value, int size, String form) {
        if (value instanceof List<?> rows) {
            return rows.stream().map(row -> numbers(of, row, size, form)).toList();
        }
        throw malformed(of, form);
    }

    static List<Long> numbers(Operation of, @Nullable Object value, int size, String form) {
        if (value instanceof List<?> row && row.size() == size && row.stream().allMatch(Long.class::isInstance)) {
            return row.stream().map(Long.class::cast).toList();
        }
        throw malformed(of, form);
    }

    private static MalformedOperation malformed(Operation operation, String form) {
        return new MalformedOperation(
                operation.function() + " of " + ExplanationFormat.who(operation) + ": expected " + form);
    }
}
