package dev.faultline.checkers.eventual;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.ProcessId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The point at which a history becomes quiescent: after it, no client writes, and no fault begins or ends.
 *
 * @param rank the last event of the nemesis or of a call that may write, even one that failed or never completed; -1 if
 *     there is none
 * @param nanos the time of that event; -1 if it was not recorded
 * @param crashed the processes that later had a call of unknown outcome, and were replaced by new ones
 */
record QuiescencePoint(int rank, long nanos, Set<ProcessId> crashed) {
    private static final Set<String> FAULTS = Set.of("inject", "kill", "pause");
    private static final List<String> FAULTS_BEGIN = List.of("start-", "bump", "strobe");

    /** The step that ends each of the faults that Jepsen's combined nemesis overlaps. */
    private static final Map<String, String> ENDED_BY = Map.of(
            "kill", "start", "pause", "resume", "start-partition", "stop-partition", "start-packet", "stop-packet");

    static QuiescencePoint of(History history) {
        Set<ProcessId> crashed = new HashSet<>();
        for (int rank = history.size() - 1; rank >= 0; rank--) {
            Event event = history.event(rank);
            if (!event.process().isClient() || !function(history, rank).equals("read")) {
                return new QuiescencePoint(rank, event.time(), crashed);
            }
            if (event.type() == EventType.INFO) {
                crashed.add(event.process());
            }
        }
        return new QuiescencePoint(-1, -1, crashed);
    }

    /** The function of the event. If a completion omits it, it comes from the invocation. */
    private static String function(History history, int rank) {
        Event event = history.event(rank);
        int before = rank;
        while (event.function().isEmpty() && before > 0) {
            before--;
            if (history.event(before).process().equals(event.process())) {
                event = history.event(before);
            }
        }
        return event.function();
    }

    /**
     * Returns the start of a fault that was still active at the end, or null. A bare {@code start} restarts nodes if the
     * history has a {@code kill}, and otherwise begins a fault. A step of unknown meaning may have healed all faults.
     */
    static @Nullable Event unhealed(History history) {
        Event last = null;
        boolean kills = false;
        Map<String, Event> activeByEnd = new TreeMap<>();
        for (Event event : history.events()) {
            if (!event.process().isClient()) {
                last = event;
                kills |= event.function().equals("kill");
                String end = ENDED_BY.get(event.function());
                if (end != null) {
                    activeByEnd.put(end, event);
                } else if (ENDED_BY.containsValue(event.function())) {
                    activeByEnd.remove(event.function());
                } else {
                    activeByEnd.clear();
                }
            }
        }
        if (last == null) {
            return null;
        }
        String function = last.function();
        boolean begins = FAULTS.contains(function)
                || FAULTS_BEGIN.stream().anyMatch(function::startsWith)
                || (function.equals("start") && !kills);
        return begins ? last : activeByEnd.values().stream().findFirst().orElse(null);
    }
}
