package dev.faultline.checkers.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the order of events in a history with the order of their timestamps. Checkers use the former, so a
 * concatenation of per-client files would make concurrent clients appear to have run one after another.
 */
final class TimestampOrderCheck {
    private TimestampOrderCheck() {}

    /** The rank of the first invocation that follows a completion but has an earlier time, or -1 if there is none. */
    static int firstContradiction(History history) {
        EventColumns events = history.rows();
        long latestEnd = -1;
        for (int rank = 0; rank < events.size(); rank++) {
            long time = events.time(rank);
            boolean begins = events.type(rank) == EventType.INVOKE;
            if (time < 0 || (!begins && events.partner(rank) < 0)) {
                continue;
            }
            if (!begins) {
                latestEnd = Math.max(latestEnd, time);
            } else if (time < latestEnd) {
                return rank;
            }
        }
        return -1;
    }

    /** An event with its tie-breaker: at equal times, invocations precede completions if process order allows. */
    private record Timed(Event event, int phase) {}

    /**
     * Sorts the client events by time.
     *
     * @throws HistoryFormatException if the result is malformed, as when two clients share a process number
     */
    static History sorted(History history) {
        Map<ProcessId, Timed> last = new HashMap<>();
        List<Timed> timed = new ArrayList<>();
        for (Event event : history.events()) {
            if (!event.process().isClient()) {
                continue;
            }
            Timed before = last.get(event.process());
            int phase = event.type() == EventType.INVOKE ? 0 : 1;
            if (before != null && before.event.time() == event.time()) {
                phase = before.phase + 1;
            }
            Timed next = new Timed(event, phase);
            last.put(event.process(), next);
            timed.add(next);
        }
        timed.sort((a, b) -> a.event.time() != b.event.time()
                ? Long.compare(a.event.time(), b.event.time())
                : Integer.compare(a.phase, b.phase));
        return History.of(timed.stream().map(Timed::event).toList()).withOrigin(history.origin());
    }
}
