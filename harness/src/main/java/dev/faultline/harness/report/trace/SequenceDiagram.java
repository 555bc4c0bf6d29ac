package dev.faultline.harness.report.trace;

import dev.faultline.harness.store.StoryRecord;
import dev.faultline.harness.store.StoryRecord.Entry;
import dev.faultline.harness.store.StoryRecord.Event;
import dev.faultline.harness.store.StoryRecord.Fault;
import dev.faultline.harness.store.StoryRecord.Message;
import dev.faultline.harness.store.StoryRecord.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A trace as the viewer draws it, one row for each entry.
 *
 * @param lanes the clients, and then the nodes
 */
public record SequenceDiagram(List<String> lanes, List<Row> rows) {
    static final int ENTRIES_MAX = 2_000;

    /**
     * One row of the diagram.
     *
     * @param at in seconds
     * @param look its CSS class
     * @param from the lane in which its arrow begins; it has a dot instead if {@code to} is the same
     * @param then how it ended
     * @param routine whether it is a heartbeat, or a message that only repeats an operation
     */
    public record Row(
            double at, String look, String from, String to, String who, String what, String then, boolean routine) {}

    /** Of too many entries, routine ones are left out first and events last, starting farthest from the failure. */
    public static SequenceDiagram of(StoryRecord trace) {
        double failure = (double) trace.violatedAt().orElse(trace.to());
        Set<Entry> kept = trace.entries().stream()
                .sorted(Comparator.comparing(SequenceDiagram::isRoutine)
                        .thenComparing(entry -> !entry.culprit() && !TraceLines.isCause(entry))
                        .thenComparingDouble(entry -> Math.abs(entry.at() - failure)))
                .limit(ENTRIES_MAX)
                .collect(Collectors.toSet());
        return new SequenceDiagram(
                Stream.concat(Stream.of(StoryRecord.CLIENTS), trace.lanes().stream())
                        .map(TraceFormat::name)
                        .distinct()
                        .toList(),
                trace.entries().stream()
                        .filter(kept::contains)
                        .flatMap(SequenceDiagram::rows)
                        .sorted(Comparator.comparingDouble(Row::at))
                        .toList());
    }

    private static boolean isRoutine(Entry entry) {
        return entry instanceof Message message
                && (CollapsedEntries.isHeartbeat(message)
                        || (message.fate().arrives()
                                && List.of(message.from(), message.to()).contains(StoryRecord.CLIENTS)));
    }

    private static Stream<Row> rows(Entry entry) {
        if (entry instanceof Message message) {
            return Stream.of(
                    row(entry, message.fate().arrives() ? "message" : "dropped", message.from(), message.to()));
        } else if (entry instanceof Event event) {
            return Stream.of(row(entry, "event", event.node(), event.node()));
        } else if (entry instanceof Operation operation) {
            return Stream.of(row(entry, "operation", StoryRecord.CLIENTS, operation.node()));
        }
        Row begins = row(entry, "fault", "", "");
        Long until = ((Fault) entry).until();
        return until == null
                ? Stream.of(begins)
                : Stream.of(begins, new Row(until / 1e9, "fault", "", "", begins.who(), "is healed", "", false));
    }

    private static Row row(Entry entry, String style, String from, String to) {
        TraceLines.Line line = TraceLines.line(CollapsedEntries.single(entry));
        return new Row(
                Math.round(entry.at() / 1e3) / 1e6,
                entry.culprit() ? "violation" : style,
                TraceFormat.name(from),
                TraceFormat.name(to),
                line.who().replace(" -> ", " → "),
                line.what().replace(" -> ", " → "),
                line.then(),
                isRoutine(entry));
    }
}
