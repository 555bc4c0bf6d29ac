package dev.faultline.checkers.txn;

import java.util.List;
import java.util.Map;

/**
 * A description of a cycle for readers who do not know Adya's terms.
 *
 * @param name the anomaly's common name, such as {@code write skew}
 * @param sentence an explanation that does not rely on the name
 */
record CycleDescription(String name, String sentence) {
    /** The common names of those anomalies whose names in Adya and Elle are not self-explanatory. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("G0", "dirty write"),
            Map.entry("G1a", "aborted read"),
            Map.entry("G1b", "intermediate read"),
            Map.entry("G1c", "circular information flow"),
            Map.entry("G-single-item", "read skew"),
            Map.entry("G-nonadjacent-item", "several missed writes"),
            Map.entry("G2-item", "several missed writes"),
            Map.entry("internal", "a transaction contradicts itself"),
            Map.entry("thin-air", "a value that no transaction wrote"));

    /**
     * An edge of a cycle.
     *
     * @param key the key that causes the dependency; negative if there is none
     */
    record Link(DependencyReason tie, int key) {}

    /** The anomaly's common name; empty if it has none. */
    static String nameOf(String anomaly) {
        return NAMES.getOrDefault(anomaly.replaceFirst("-(process|realtime)$", ""), "");
    }

    /** Classifies a cycle, given its edges in order. */
    static CycleDescription of(List<Link> links) {
        if (links.size() == 2) {
            Link first = links.get(0);
            Link second = links.get(1);
            return first.tie().compareTo(second.tie()) <= 0 ? pair(first, second) : pair(second, first);
        }
        boolean skewed = links.stream().allMatch(link -> link.tie() == DependencyReason.MISSED);
        return new CycleDescription(
                skewed ? "write skew" : "", "a dependency cycle links " + links.size() + " transactions");
    }

    /** Classifies a cycle of two transactions, whose edges must be sorted by tie. */
    private static CycleDescription pair(Link first, Link second) {
        boolean same = first.key() >= 0 && first.key() == second.key();
        return switch (first.tie()) {
            case MISSED -> missed(second.tie(), same);
            case SEEN ->
                switch (second.tie()) {
                    case ENDED_EARLIER ->
                        new CycleDescription(
                                "read from the future", "one transaction saw what another wrote only later");
                    case WROTE_LATER ->
                        new CycleDescription(
                                "",
                                "one transaction saw another's write, although on a different key the other"
                                        + " transaction wrote last");
                    default -> new CycleDescription("", "two transactions each saw what the other wrote");
                };
            case WROTE_LATER ->
                second.tie() == DependencyReason.ENDED_EARLIER
                        ? new CycleDescription(
                                "writes out of order",
                                "one transaction ended before another began, but its write is ordered after the"
                                        + " other's write")
                        : new CycleDescription(
                                "",
                                "the writes of two transactions are interleaved: each has a write that precedes one of the other's");
            case ENDED_EARLIER -> new CycleDescription("", "two transactions each ended before the other began");
        };
    }

    private static CycleDescription missed(DependencyReason other, boolean same) {
        return switch (other) {
            case MISSED ->
                same
                        ? new CycleDescription(
                                "lost update",
                                "two transactions read and then changed the same data, and neither saw the other's"
                                        + " change")
                        : new CycleDescription("write skew", "neither of two transactions saw what the other wrote");
            case SEEN -> new CycleDescription("read skew", "one transaction saw only a part of what another wrote");
            case WROTE_LATER ->
                same
                        ? new CycleDescription(
                                "lost update",
                                "one transaction read and then changed a key, but missed another transaction's change"
                                        + " to it")
                        : new CycleDescription(
                                "",
                                "one transaction missed another's write, although its own write is ordered"
                                        + " after the other's");
            case ENDED_EARLIER ->
                new CycleDescription(
                        "stale read", "one transaction missed a write that another had committed before it began");
        };
    }
}
