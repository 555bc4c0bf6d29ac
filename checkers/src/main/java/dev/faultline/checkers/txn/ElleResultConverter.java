package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts a verdict to data with Elle's keys: {@code valid?}, {@code anomaly-types}, {@code anomalies}, {@code not}
 * for the weakest violated levels, and {@code also-not} for the stronger levels that are therefore violated too.
 */
final class ElleResultConverter {
    /** The maximum number of reported cases of each anomaly. */
    private static final int CASES_MAX = 10;

    /** The weakest level that rules out a cycle of that name; {@code -process} or {@code -realtime} may follow it. */
    private static final Map<String, Isolation> CYCLES = Map.of(
            "G0", Isolation.READ_UNCOMMITTED,
            "G1c", Isolation.READ_COMMITTED,
            "lost-update", Isolation.CURSOR_STABILITY,
            "G-single-item", Isolation.CONSISTENT_VIEW,
            "G-nonadjacent-item", Isolation.SNAPSHOT_ISOLATION,
            "G2-item", Isolation.REPEATABLE_READ);

    /** The cycles through predicates. Repeatable read allows them; otherwise they count like those through items. */
    private static final Pattern PHANTOM = Pattern.compile("(G-single|G-nonadjacent|G2)(-process|-realtime)?");

    private ElleResultConverter() {}

    /** Converts a valid or unknown verdict. */
    static Map<String, Object> of(Verdict verdict) {
        return Map.of("valid?", verdict instanceof Unknown ? "unknown" : true);
    }

    /**
     * Converts an invalid verdict.
     *
     * @param level the weakest level that is known to be violated
     * @param anomalies the anomalies, shortest first
     * @param complete false if the search for further kinds of anomaly gave up
     */
    static Map<String, Object> of(
            Isolation level, List<Anomaly> anomalies, Map<String, Object> cycles, boolean complete) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("valid?", false);
        Map<String, List<Map<String, Object>>> cases = new TreeMap<>();
        for (Anomaly anomaly : anomalies) {
            List<Map<String, Object>> known = cases.computeIfAbsent(anomaly.name(), name -> new ArrayList<>());
            if (known.size() < CASES_MAX) {
                AnomalyDescription example = anomaly.counterexample().get();
                known.add(Map.of(
                        "sentences",
                        example.sentences(),
                        "transactions",
                        example.operations().stream().map(Operation::toString).toList()));
            }
        }
        List<String> names = cases.keySet().stream()
                .map(name ->
                        PHANTOM.matcher(name).matches() ? PHANTOM.matcher(name).replaceFirst("$1-item$2") : name)
                .toList();
        boolean onlyPhantoms = cases.keySet().stream().allMatch(PHANTOM.asMatchPredicate());
        List<Isolation> broken = levels(other -> !(onlyPhantoms && other == Isolation.REPEATABLE_READ)
                && (other.implies(level) || names.stream().anyMatch(name -> isRuledOut(name, other))));
        List<Isolation> weakest = broken.stream()
                .filter(one -> broken.stream().allMatch(other -> !one.implies(other) || other.implies(one)))
                .toList();
        result.put("anomaly-types", List.copyOf(cases.keySet()));
        result.put("anomalies", cases);
        result.put("not", weakest.stream().map(Isolation::word).toList());
        result.put(
                "also-not",
                broken.stream()
                        .filter(one -> !weakest.contains(one))
                        .map(Isolation::word)
                        .toList());
        if (!complete) {
            result.put("complete?", false);
        }
        if (!cycles.isEmpty()) {
            result.put("cycles", cycles);
        }
        return result;
    }

    private static List<Isolation> levels(Predicate<Isolation> which) {
        return Arrays.stream(Isolation.values()).filter(which).toList();
    }

    private static boolean isRuledOut(String name, Isolation level) {
        Isolation.Order order = name.endsWith("-process")
                ? Isolation.Order.PROCESS
                : name.endsWith("-realtime") ? Isolation.Order.REALTIME : Isolation.Order.NONE;
        Isolation weakest = CYCLES.get(order == Isolation.Order.NONE ? name : name.substring(0, name.lastIndexOf('-')));
        if (weakest != null) {
            return level.rule.implies(weakest.rule) && order.compareTo(level.order) <= 0;
        }
        return !name.equals("cyclic-versions") && level.forbids(name);
    }
}
