package dev.faultline.harness.fault;

import dev.faultline.harness.cluster.Topology;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Starts a scheduled fault when something happens, instead of at a fixed time.
 *
 * @param delay from the event to the start of the fault
 * @param times how often it fires at most; it is armed again when the heal of its fault begins
 */
public record Trigger(Event event, Duration delay, int times) {
    /** The fields of a schedule's entry that describe its trigger. */
    static final List<String> FIELDS = List.of("on", "delayMillis", "times");

    private static final int TIMES_MAX = 10_000;
    private static final List<String> EVENTS = List.of("log", "leaderChange", "fault");

    public Trigger {
        if (delay.isNegative() || times < 1) {
            throw new IllegalArgumentException(
                    "delay must be 0 or more and times 1 or more, not " + delay + " and " + times);
        }
    }

    /** What a trigger waits for. */
    public sealed interface Event {

        /** Says that it did not happen, such as {@code the leader did not change}. */
        String absence();

        /** The object {@code on} in a schedule. */
        Map<String, Object> fields();
    }

    /**
     * A node logs a line that contains a match of a regular expression.
     *
     * @param node a node's name or one that {@link NodeRoles} knows; empty for any node
     */
    public record LogLine(String regex, Optional<String> node) implements Event {
        @Override
        public String absence() {
            return "no line in the log of " + node.orElse("any node") + " matched \"" + regex + "\"";
        }

        @Override
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>(Map.of("log", regex));
            node.ifPresent(name -> fields.put("node", name));
            return fields;
        }
    }

    /** A node leads that is not the last known leader. */
    public record LeaderChange() implements Event {
        @Override
        public String absence() {
            return "the leader did not change";
        }

        @Override
        public Map<String, Object> fields() {
            return Map.of("leaderChange", true);
        }
    }

    /** The fault of an earlier entry takes effect. */
    public record FaultStart(int number) implements Event {
        @Override
        public String absence() {
            return "F" + number + " did not start";
        }

        @Override
        public Map<String, Object> fields() {
            return Map.of("fault", "F" + number);
        }
    }

    /** Whether it can fire only if the leader is known. */
    boolean needsLeader() {
        return event instanceof LeaderChange
                || (event instanceof LogLine line
                        && line.node().filter(NodeRoles::needsLeader).isPresent());
    }

    Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("on", event.fields()));
        fields.put("delayMillis", delay.toMillis());
        fields.put("times", times);
        return fields;
    }

    /** The trigger of a schedule's entry; empty if it has none. */
    static Optional<Trigger> read(Fields entry, int number) {
        if (!entry.has("on")) {
            FIELDS.stream().filter(entry::has).findFirst().ifPresent(name -> {
                throw entry.wrong(name, "applies only to a fault with a trigger (\"on\")");
            });
            return Optional.empty();
        }
        Fields on = entry.object("on");
        List<String> named = EVENTS.stream().filter(on::has).toList();
        if (named.size() != 1) {
            throw entry.wrong("on", "must have exactly one of the fields " + String.join(", ", EVENTS));
        }
        on.only(on.has("log") ? List.of("log", "node") : named);
        return Optional.of(new Trigger(
                event(on, number),
                entry.has("delayMillis") ? entry.millis("delayMillis", 0) : Duration.ZERO,
                entry.has("times") ? (int) entry.whole("times", 1, TIMES_MAX) : 1));
    }

    private static Event event(Fields on, int number) {
        if (on.has("leaderChange")) {
            on.requireTrue("leaderChange");
            return new LeaderChange();
        }
        if (on.has("fault")) {
            NodeRoles.Names earlier = new NodeRoles.Names(List.of(), number - 1, Topology.NONE);
            String name = on.word("fault");
            if (!earlier.contains(name)) {
                String allowed = number == 1 ? "this is the first" : String.join(", ", earlier.listed());
                throw on.wrong("fault", "no earlier fault \"" + name + "\" (" + allowed + ")");
            }
            return new FaultStart(NodeRoles.faultNumber(name));
        }
        String regex = on.word("log");
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw on.wrong("log", "must be a regular expression: " + e.getDescription());
        }
        Fields naming = on.with(NodeRoles.names(number, false, on.topology()), role -> List.of());
        return new LogLine(regex, on.has("node") ? Optional.of(naming.nodeOrRole("node")) : Optional.empty());
    }
}
