package dev.faultline.checkers.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Replaces operations of a history. Every event keeps its rank, process, time and extra keys, and ignored processes stay ignored. */
public final class Replacements {
    private Replacements() {}

    /**
     * Returns a history in which each replacement supplies the function, values and outcome of the operation with the
     * same invocation rank.
     */
    public static History in(History history, List<Operation> replacements) {
        if (replacements.isEmpty()) {
            return history;
        }
        Map<Integer, Operation> byRank = new HashMap<>();
        replacements.forEach(operation -> byRank.put(operation.invokedRank(), operation));
        EventColumns rows = history.rows();
        EventColumns columns = new EventColumns();
        ValueInterner values = new ValueInterner();
        EventExtrasTable details = new EventExtrasTable();
        ProcessTable processes = new ProcessTable(ignored(history));
        List<String> functions = new ArrayList<>(history.functions());
        for (int rank = 0; rank < rows.size(); rank++) {
            Event event = history.event(rank);
            boolean invokes = event.type() == EventType.INVOKE;
            Operation other = byRank.get(invokes ? rank : rows.partner(rank));
            if (other != null && !functions.contains(other.function())) {
                functions.add(other.function());
            }
            Object value = other == null ? event.value() : Edn.normal(invokes ? other.argument() : other.result());
            columns.add(
                    (other == null || invokes ? event.type() : end(other)).ordinal(),
                    processes.number(event.process()),
                    other == null ? rows.function(rank) : functions.indexOf(other.function()),
                    values.of(value),
                    rows.partner(rank),
                    event.time(),
                    event.index(),
                    details.number(event, values));
        }
        return new History(
                        columns.trimmed(),
                        values.frozen(),
                        details.frozen(),
                        processes.frozen(),
                        List.copyOf(functions))
                .withOrigin(history.origin());
    }

    private static EventType end(Operation operation) {
        return switch (operation.outcome()) {
            case OK -> EventType.OK;
            case FAIL -> EventType.FAIL;
            case INFO -> EventType.INFO;
        };
    }

    /** The names of the processes whose invocations are not client operations. */
    private static Set<String> ignored(History history) {
        Set<String> ignored = new HashSet<>();
        for (int rank = 0; rank < history.size(); rank++) {
            if (history.rows().type(rank) == EventType.INVOKE && Arrays.binarySearch(history.invocations(), rank) < 0) {
                ignored.add(history.event(rank).process().toString());
            }
        }
        return ignored;
    }
}
