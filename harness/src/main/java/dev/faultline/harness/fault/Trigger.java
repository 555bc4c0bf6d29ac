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
    private static final List<String> EVENTS = List.of("log", "leaderChange", "fault", "call");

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

    /**
     * A node is about to make a call that changes its data directory. The disk holds the call, and the entry's fault, a disk fault whose
     * shape begins with {@code trap-}, decides what happens to it.
     *
     * @param call one of {@link #CALLS}; {@code write} includes {@code first-write}, which is a write to an empty file
     * @param file a glob for the file's name or its path in the data directory, in which {@code #} stands for a number
     * @param occurrence which of a node's matching calls is meant, from 1, counted from when the trigger is armed
     * @param node a node's name or one that {@link NodeRoles} knows; empty for any node
     * @param firstStart whether it waits during the first start of the system, instead of during the load
     */
    public record FileCall(String call, String file, int occurrence, Optional<String> node, boolean firstStart)
            implements Event {
        /** The kinds of call. */
        public static final List<String> CALLS =
                List.of("create", "first-write", "write", "sync", "resize", "rename", "delete");

        /** How the shapes of the faults for this event begin. */
        public static final String SHAPE_PREFIX = "trap-";

        /** What {@link #file} may be. */
        public static final String FILE = "[^\\s\\p{Cntrl}]{1,255}";

        /** The call and the file, such as {@code first-write log.#}. */
        public String point() {
            return call + " " + file;
        }

        /** Such as {@code the first write to log.#}. */
        public String phrase() {
            return switch (call) {
                        case "create" -> "the creation of ";
                        case "first-write" -> "the first write to ";
                        case "write" -> "a write to ";
                        case "rename" -> "a rename to ";
                        case "resize" -> "a change of the size of ";
                        case "delete" -> "the deletion of ";
                        default -> "a sync of ";
                    }
                    + (file.equals(".") ? "the data directory" : file);
        }

        @Override
        public String absence() {
            return node.orElse("no node")
                    + (node.isPresent() ? " did not reach " : " reached ")
                    + phrase()
                    + (occurrence == 1 ? "" : " " + occurrence + " times");
        }

        @Override
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>(Map.of("call", call));
            fields.put("file", file);
            fields.put("occurrence", occurrence);
            node.ifPresent(name -> fields.put("node", name));
            if (firstStart) {
                fields.put("firstStart", true);
            }
            return fields;
        }
    }

    /** Its event, if that is a file call. */
    public Optional<FileCall> fileCall() {
        return event instanceof FileCall call ? Optional.of(call) : Optional.empty();
    }

    /** Whether it can fire only if the leader is known. */
    boolean needsLeader() {
        Optional<String> node =
                event instanceof LogLine line ? line.node() : fileCall().flatMap(FileCall::node);
        return event instanceof LeaderChange
                || node.filter(NodeRoles::needsLeader).isPresent();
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
        if (on.has("call") && entry.has("delayMillis") && entry.whole("delayMillis") != 0) {
            throw entry.wrong("delayMillis", "must be 0, because the disk holds the call until the fault begins");
        }
        on.only(
                switch (named.get(0)) {
                    case "log" -> List.of("log", "node");
                    case "call" -> List.of("call", "file", "occurrence", "node", "firstStart");
                    default -> named;
                });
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
        if (on.has("call")) {
            return fileCall(on, number);
        }
        String regex = on.word("log");
        try {
            Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw on.wrong("log", "must be a regular expression: " + e.getDescription());
        }
        return new LogLine(regex, node(on, number));
    }

    private static FileCall fileCall(Fields on, int number) {
        if (!on.word("file").matches(FileCall.FILE)) {
            throw on.wrong("file", "must be a glob without spaces, such as log.# or *.wal");
        }
        Optional<String> node = node(on, number);
        if (on.has("firstStart")) {
            on.requireTrue("firstStart");
            if (node.filter(name -> NodeRoles.needsLeader(name) || NodeRoles.faultNumber(name) > 0)
                    .isPresent()) {
                throw on.wrong("node", "must name a node or a service, because there are no roles in the first start");
            }
        }
        return new FileCall(
                on.word("call", "call", FileCall.CALLS),
                on.word("file"),
                on.has("occurrence") ? (int) on.whole("occurrence", 1, Integer.MAX_VALUE) : 1,
                node,
                on.has("firstStart"));
    }

    private static Optional<String> node(Fields on, int number) {
        Fields naming = on.with(NodeRoles.names(number, false, on.topology()), role -> List.of());
        return on.has("node") ? Optional.of(naming.nodeOrRole("node")) : Optional.empty();
    }
}
