package dev.faultline.replay;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.StoryRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Assembles a trace from the observed messages and events, the clients' history and the faults. */
final class TraceBuilder {

    private static final Set<String> LIFECYCLE =
            Set.of("leads", "follows", "waits", "steps-down", "campaigns", "starts", "crashes", "pauses", "resumes");

    private final TraceWindow window;
    private final Tracer tracer;
    private final FailurePoint focus;

    TraceBuilder(Tracer tracer, FailurePoint focus) {
        this.window = tracer.covered();
        this.tracer = tracer;
        this.focus = focus;
    }

    /** @param allKeys whether the trace also has the operations on objects other than the violated one */
    StoryRecord trace(History history, FaultsRecord faults, List<String> nodes, boolean allKeys) {
        List<FaultsRecord.Window> windows = faults(faults);
        long since = windows.stream()
                .mapToLong(FaultsRecord.Window::injectStart)
                .max()
                .orElse(window.from());
        List<StoryRecord.Entry> entries = new ArrayList<>();
        windows.forEach(fault -> entries.add(entry(fault)));
        entries.addAll(merged(events(tracer.events(), Math.min(since, window.from())), tracer.messages()));
        entries.addAll(operations(history, allKeys));
        focus.marks().forEach(mark -> mark(entries, mark));
        long first = entries.stream().mapToLong(StoryRecord.Entry::at).min().orElse(0);
        long last = entries.stream().mapToLong(StoryRecord.Entry::over).max().orElse(0);
        return new StoryRecord(
                window.from() == Long.MIN_VALUE ? first : window.from(),
                window.to() == Long.MAX_VALUE ? last : window.to(),
                nodes,
                entries,
                window.isWholeRun());
    }

    /** Entries of one instant keep this order, in which a crash follows the last messages of its process, but precedes a restart. */
    private static List<StoryRecord.Entry> merged(List<StoryRecord.Event> events, List<StoryRecord.Message> messages) {
        List<StoryRecord.Entry> before = new ArrayList<>();
        List<StoryRecord.Entry> after = new ArrayList<>(messages);
        long crash = Long.MIN_VALUE;
        for (StoryRecord.Event event : events) {
            crash = event.kind().equals("crashes") ? event.time() : crash;
            (event.time() == crash ? after : before).add(event);
        }
        before.addAll(after);
        return before;
    }

    /** A mark takes the place of the event that it repeats, if there is one. */
    private static void mark(List<StoryRecord.Entry> entries, StoryRecord.Event mark) {
        int index = entries.indexOf(new StoryRecord.Event(mark.time(), mark.node(), mark.kind(), mark.text()));
        if (index < 0) {
            entries.add(mark);
        } else {
            entries.set(index, mark);
        }
    }

    /**
     * Selects the last fault that began before the end of the window, the faults active within the window, and those
     * injected until the violation was observed.
     */
    private List<FaultsRecord.Window> faults(FaultsRecord faults) {
        List<FaultsRecord.Window> windows = new ArrayList<>();
        for (FaultsRecord.Window fault : faults.faults()) {
            if (fault.injectStart() > window.until()) {
                break;
            }
            if (fault.injectStart() <= window.to() && windows.stream().noneMatch(this::touches)) {
                windows.clear();
            }
            windows.add(fault);
        }
        return windows;
    }

    private boolean touches(FaultsRecord.Window fault) {
        Long healed = fault.healEnd();
        return window.touches(fault.injectStart(), healed == null ? Long.MAX_VALUE : healed);
    }

    private static StoryRecord.Fault entry(FaultsRecord.Window fault) {
        return new StoryRecord.Fault(
                fault.injectStart(), fault.healEnd(), fault.name(), fault.summary(), fault.targets());
    }

    /** Selects all events from {@code since} on, and each node's last earlier change of role or process state. */
    private static List<StoryRecord.Event> events(List<StoryRecord.Event> all, long since) {
        Map<String, StoryRecord.Event> before = new TreeMap<>();
        List<StoryRecord.Event> traced = new ArrayList<>();
        for (StoryRecord.Event event : all) {
            if (event.time() >= since) {
                traced.add(event);
            } else if (LIFECYCLE.contains(event.kind())) {
                before.put(event.node(), event);
            }
        }
        traced.addAll(before.values());
        return traced;
    }

    private List<StoryRecord.Operation> operations(History history, boolean allKeys) {
        Set<Operation> involved =
                new HashSet<>(focus.violation().map(Violation::involved).orElse(List.of()));
        List<Operation> ofClients = history.operations().stream()
                .filter(o -> o.process().isClient())
                .toList();
        // The key is left out of the text if all traced operations share it.
        Optional<Violation> onKey = focus.violation()
                .filter(violation -> allKeys
                        ? ofClients.stream().allMatch(violation::concerns)
                        : ofClients.stream().anyMatch(violation::concerns));
        Optional<Operation> culprit =
                focus.violation().filter(any -> focus.marks().isEmpty()).map(Violation::culprit);
        return ofClients.stream()
                .filter(o -> involved.contains(o)
                        || (onKey.map(key -> key.concerns(o)).orElse(true) && window.touches(o.invokedAt(), over(o))))
                .map(o -> entry(onKey.map(key -> key.unkeyed(o)).orElse(o), culprit.equals(Optional.of(o))))
                .toList();
    }

    /**
     * The end time of an operation. One that never completed ends at its invocation, so that it does not appear in
     * every later window.
     */
    static long over(Operation operation) {
        return Math.max(operation.invokedAt(), operation.completedAt());
    }

    private static StoryRecord.Operation entry(Operation operation, boolean culprit) {
        return new StoryRecord.Operation(
                operation.invokedAt(),
                operation.completedAt() < 0 ? null : operation.completedAt(),
                operation.process().name() instanceof Long number ? number.intValue() : -1,
                node(operation),
                MessageFormatter.cut(operation.call()),
                operation.outcome().name().toLowerCase(Locale.ROOT),
                culprit);
    }

    static String node(Operation operation) {
        return Objects.requireNonNullElse(operation.node(), "?");
    }
}
