package dev.faultline.checkers.promise;

import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.verdict.Checker;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The isolation levels that products offer, from strong to weak. */
final class IsolationGuarantees {
    /** Levels that products do not advertise. */
    private static final Set<Isolation> LEFT_OUT =
            EnumSet.of(Isolation.CONSISTENT_VIEW, Isolation.FORWARD_CONSISTENT_VIEW, Isolation.UPDATE_SERIALIZABLE);

    private IsolationGuarantees() {}

    static List<Promise> of(Function<Isolation, Checker> checker) {
        List<Isolation> levels = Arrays.stream(Isolation.values())
                .filter(level -> !LEFT_OUT.contains(level))
                .sorted(Comparator.comparingLong(IsolationGuarantees::implied)
                        .thenComparing(Comparator.naturalOrder())
                        .reversed())
                .toList();
        return levels.stream()
                .map(level -> new Promise(
                        level.word(),
                        checker.apply(level),
                        // If two levels are equivalent, only the first includes the other.
                        levels.subList(levels.indexOf(level) + 1, levels.size()).stream()
                                .filter(level::implies)
                                .map(Isolation::word)
                                .collect(Collectors.toSet())))
                .toList();
    }

    private static long implied(Isolation level) {
        return Arrays.stream(Isolation.values()).filter(level::implies).count();
    }
}
