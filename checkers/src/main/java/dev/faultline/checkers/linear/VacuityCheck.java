package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Model;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Detects vacuous histories, in which the model could not have rejected any result. A write is legal in every state,
 * and so is a read of nil that gives no information. Such a read is plausible before the first write. But if all reads
 * return nil even after a write, the history tested nothing.
 */
record VacuityCheck(Model<?> model, KeyBy keyBy) {
    /** Functions that a working system accepts in every state. A compare-and-set may legitimately always fail. */
    private static final Set<String> WRITES = Set.of("write", "put", "append", "add");

    /** Whether any operation, on any key, has a result that the model rejects in some state. */
    boolean any(List<Operation> operations) {
        return operations.stream().anyMatch(operation -> operation.isOk() && model.refusable(withoutKey(operation)));
    }

    private Operation withoutKey(Operation operation) {
        return keyBy.equals(KeyBy.VALUE_TUPLE) ? operation.withoutKey() : operation;
    }

    /**
     * Explains why a history without rejectable results proves nothing, or returns empty if it is plausible.
     *
     * @param tried all operations, including failed ones
     */
    Optional<String> whatIsMissing(Collection<List<Operation>> objects, List<Operation> tried) {
        Predicate<Operation> blank = operation -> operation.isOk() && model.changesNothing(operation);
        String reads = functions(objects, blank);
        if (reads.isEmpty()) {
            return Optional.of("nothing was tested, because nothing was read: only "
                    + functions(objects, Operation::isOk) + " succeeded");
        }
        Predicate<Operation> change = operation -> operation.isOk() && !model.changesNothing(operation);
        String writes = functions(List.of(tried), operation -> WRITES.contains(operation.function()));
        if (!writes.isEmpty() && functions(objects, change).isEmpty()) {
            return Optional.of("nothing was stored, so nothing was tested: no " + writes + " succeeded, and every "
                    + reads + " returned nil");
        }
        return objects.stream().anyMatch(operations -> isFollowed(operations, change, blank))
                ? Optional.of("nothing was tested, because no read returned a value: every " + reads
                        + " returned nil, even after " + functions(objects, change) + " had succeeded")
                : Optional.empty();
    }

    private static boolean isFollowed(
            List<Operation> operations, Predicate<Operation> first, Predicate<Operation> second) {
        int ended = operations.stream()
                .filter(first)
                .mapToInt(Operation::completedRank)
                .min()
                .orElse(Operation.NEVER);
        return operations.stream().filter(second).anyMatch(operation -> operation.invokedRank() > ended);
    }

    /** Lists the function names of the matching operations, sorted. */
    private static String functions(Collection<List<Operation>> objects, Predicate<Operation> which) {
        return objects.stream()
                .flatMap(List::stream)
                .filter(which)
                .map(Operation::function)
                .distinct()
                .sorted()
                .collect(Collectors.joining(" and "));
    }
}
