package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Describes the stale value that a register's first non-linearizable operation (the misfit) required.
 *
 * @param needed the value that the misfit required
 * @param writer the latest write of that value; null if there is none
 * @param newer the earliest operation that completed before the misfit began and proves that the value had been
 *     permanently replaced, which best shows how stale it was; null if no single operation proves that
 * @param newerByItsWriter true if {@code newer} observed a value that was written after the required one; false if
 *     {@code newer} itself began after the required value was written
 * @param lastAcknowledged the last write to complete before the misfit began; null if there is none
 */
public record Staleness(
        @Nullable Object needed,
        @Nullable Operation writer,
        @Nullable Operation newer,
        boolean newerByItsWriter,
        @Nullable Operation lastAcknowledged) {

    static @Nullable Staleness find(KeyViolation<?> violation, HoldsOneValue model) {
        Access badOp = model.access(violation.misfit());
        return badOp.needs() && model.isWritten() ? new Finder(violation, model, badOp.needed()).find() : null;
    }

    private record Finder(
            KeyViolation<?> violation,
            HoldsOneValue model,
            @Nullable Object needed) {

        Staleness find() {
            Operation badOp = violation.misfit();
            List<Operation> writers = writers(needed);
            int settled = settled(writers);
            Operation writer = writers.stream()
                    .max(Comparator.comparingInt(Operation::invokedRank))
                    .orElse(null);
            List<Operation> before = violation.prefix().stream()
                    .filter(operation -> operation.completedRank() < badOp.invokedRank())
                    .sorted(Comparator.comparingInt(Operation::completedRank))
                    .toList();
            Operation acknowledged = before.stream()
                    .filter(this::writes)
                    .reduce((earlier, later) -> later)
                    .orElse(null);
            Operation write = first(before, operation -> writes(operation) && proves(operation, settled));
            Operation direct = write != null ? write : first(before, operation -> proves(operation, settled));
            Operation byWriter = direct != null ? null : byWriter(before, settled);
            return new Staleness(needed, writer, direct != null ? direct : byWriter, byWriter != null, acknowledged);
        }

        private static @Nullable Operation first(List<Operation> operations, Predicate<Operation> wanted) {
            return operations.stream().filter(wanted).findFirst().orElse(null);
        }

        private boolean writes(Operation operation) {
            return model.access(operation).puts();
        }

        private List<Operation> writers(@Nullable Object value) {
            return violation.prefix().stream()
                    .filter(operation ->
                            operation.invokedRank() != violation.misfit().invokedRank())
                    .filter(operation -> {
                        Access access = model.access(operation);
                        return !access.changesNothing() && Objects.equals(access.put(), value);
                    })
                    .toList();
        }

        /** The rank by which every write of the needed value had taken effect: it ended, or the value was seen. */
        private int settled(List<Operation> writers) {
            int ended =
                    writers.stream().mapToInt(Operation::completedRank).max().orElse(-1);
            if (writers.size() != 1 || Objects.equals(model.held(), needed)) {
                return ended;
            }
            int seen = violation.prefix().stream()
                    .filter(operation -> model.access(operation).needs()
                            && Objects.equals(model.access(operation).needed(), needed))
                    .mapToInt(Operation::completedRank)
                    .min()
                    .orElse(ended);
            return Math.min(ended, seen);
        }

        private boolean proves(Operation operation, int settled) {
            Access access = model.access(operation);
            boolean other = access.puts()
                    ? !Objects.equals(access.put(), needed)
                    : access.needs() && !Objects.equals(access.needed(), needed);
            return other && operation.invokedRank() > settled;
        }

        private @Nullable Operation byWriter(List<Operation> before, int settled) {
            Map<@Nullable Object, Integer> firstWritten = new HashMap<>();
            for (Operation operation : violation.prefix()) {
                Access access = model.access(operation);
                if (!access.changesNothing()
                        && operation.invokedRank() != violation.misfit().invokedRank()) {
                    firstWritten.merge(access.put(), operation.invokedRank(), Math::min);
                }
            }
            return first(before, operation -> provesByWriter(operation, settled, firstWritten));
        }

        private boolean provesByWriter(Operation operation, int settled, Map<@Nullable Object, Integer> firstWritten) {
            Access access = model.access(operation);
            if (!access.needs() || access.puts() || Objects.equals(access.needed(), needed)) {
                return false;
            }
            int written = firstWritten.getOrDefault(access.needed(), -1);
            return written > settled && !Objects.equals(access.needed(), model.held());
        }
    }
}
