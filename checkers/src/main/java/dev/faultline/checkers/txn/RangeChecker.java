package dev.faultline.checkers.txn;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Checks the isolation of transactions that insert rows and query them by predicate: {@code [[:insert 7 3] [:keys [0 10]
 * [[7 3]]] [:values [0 2] []]]}. A row is a key and a value, and no key is inserted twice. A query returns the rows whose key
 * or value is at least the first bound and less than the second.
 *
 * <p>A query that lacks a matching row has a predicate anti-dependency on the transaction that inserts it (Adya 1999,
 * section 3.1.3). A cycle with such an edge is a <em>phantom</em>, and has Adya's name without {@code -item}:
 * {@code G-single}, {@code G-nonadjacent} or {@code G2}. His repeatable read allows phantoms. The time is linear in the
 * number of rows that match the queries, except for finding short cycles.
 */
public final class RangeChecker extends IsolationChecker {
    /**
     * Creates a checker for the given isolation level.
     *
     * @throws IllegalArgumentException if the level is not one of {@link #levels}
     */
    public RangeChecker(Isolation level) {
        super("ranges", level);
        if (!RangeLevelDecider.decides(level)) {
            throw new IllegalArgumentException("consistency: range queries cannot be checked for " + level.word() + " ("
                    + String.join(", ", levels()) + ")");
        }
    }

    /** The names of the levels that can be checked. */
    public static List<String> levels() {
        return Arrays.stream(Isolation.values())
                .filter(RangeLevelDecider::decides)
                .map(Isolation::word)
                .toList();
    }

    @Override
    Finding analyze(History history) {
        RangeSteps steps = new RangeSteps(history);
        RangeDependencies dependencies = new RangeDependencies(steps);
        Finding found = new IsolationFindingBuilder(
                        level(), dependencies.anomalies(), new RangeLevelDecider(steps, dependencies))
                .find(name(), dependencies.queries());
        return found.verdict().equals(Verdict.valid()) && !dependencies.anyMatch()
                ? new Finding(
                        name(),
                        Unknown.Kind.NOTHING_TESTED.because(
                                "no query returned a row that another transaction inserted"),
                        Map.of())
                : found;
    }
}
