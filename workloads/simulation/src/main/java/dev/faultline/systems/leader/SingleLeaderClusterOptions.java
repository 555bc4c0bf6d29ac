package dev.faultline.systems.leader;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.node.Bug;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The options of the single-leader node program. */
final class SingleLeaderClusterOptions {
    private static final String NO_BUG = "none";

    private SingleLeaderClusterOptions() {}

    static List<Option> all() {
        List<String> bugs = new ArrayList<>(List.of(NO_BUG));
        Bug.words().forEach(bugs::add);
        return List.of(
                Option.oneOf(
                        "reads",
                        "how reads are served; index: the leader confirms its leadership with a quorum; lease:"
                                + " it relies on a clock-based lease; log: reads go through the log; local: the contacted"
                                + " node answers, possibly with stale data (except data protected by a lock); session:"
                                + " like local, but never older than what the client has read or written",
                        "index",
                        "lease",
                        "log",
                        "local",
                        "session"),
                Option.oneOf(
                        "replication",
                        "when a write is acknowledged: once a quorum has it, or with"
                                + " async once the leader has it, so that it may be lost",
                        "quorum",
                        "async"),
                Option.oneOf(
                        "bug",
                        "a seeded bug to switch on, to show that Faultline finds it",
                        bugs.toArray(String[]::new)),
                Option.number("snapshot-entries", "the number of log entries between snapshots", 1000, 1),
                Option.number("heartbeat-millis", "the interval between the leader's heartbeats", 50, 1),
                Option.number(
                        "election-millis",
                        "the election timeout: a follower waits between one and two times this long for a leader",
                        500,
                        3),
                Option.number("batch-bytes", "the maximum size of the log entries in one message", 65_536, 1),
                Option.number("window", "the maximum number of unacknowledged messages per follower", 8, 1));
    }

    /** Converts the options to the form that the node program takes. */
    static Map<String, String> words(Options options) {
        Map<String, String> words = new TreeMap<>();
        all().forEach(option -> words.put(option.name(), options.get(option.name())));
        words.remove("bug", NO_BUG);
        return words;
    }
}
