package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Measures how stale the reads of a non-linearizable register were (Golab, Li and Shah, PODC 2011).
 *
 * @param versions the smallest lag in versions that explains the history, which is then k-atomic for k = versions + 1;
 *     empty if the budget ran out or no lag suffices
 * @param nanos the smallest shift of the reads' invocations that explains the history, rounded up to a microsecond;
 *     empty if times were not recorded, the budget ran out or no shift suffices
 */
record StalenessMeter(OptionalInt versions, OptionalLong nanos) {
    /** Longer histories are not measured, because a measurement takes about twenty checks. */
    private static final int OPERATIONS_MAX = 20_000;

    private static final int VERSIONS_MAX = 64;
    private static final long UNIT_NANOS = 1_000;

    /** The budget is small, because this detail should not cost more than the verdict. */
    private static final long STEPS_IN_ALL = 50_000;

    private static final long BYTES_PER_QUERY = 128 << 20;

    /** Returns null if the model is not a register or the history is too long. */
    static <S extends Model<S>> @Nullable StalenessMeter of(List<Operation> operations, SingleObjectCheck<S> decider) {
        if (!(decider.model() instanceof HoldsOneValue holder)
                || !holder.isWritten()
                || operations.size() > OPERATIONS_MAX) {
            return null;
        }
        Budget budget = decider.budget();
        Budget small = budget.bytes(Math.min(budget.bytes(), BYTES_PER_QUERY));
        return new StalenessMeter(
                versions(operations, holder, new SharedBudget(small)),
                nanos(operations, holder, decider, new SharedBudget(small)));
    }

    /** Describes the staleness, or returns the empty string if it is unknown. */
    String told() {
        List<String> parts = new ArrayList<>();
        versions.ifPresent(count -> parts.add(count + (count == 1 ? " version" : " versions")));
        nanos.ifPresent(time -> parts.add(String.format(Locale.ROOT, "%.6f s", time / 1e9)));
        return parts.isEmpty() ? "" : "reads were up to " + String.join(" / ", parts) + " stale";
    }

    private static OptionalInt versions(List<Operation> operations, HoldsOneValue holder, SharedBudget allowance) {
        long min = min(1, VERSIONS_MAX, lag -> {
            SearchProblem lagging = SearchProblemBuilder.prepare(operations, KAtomicRegister.of(holder, (int) lag + 1));
            return allowance.answer(budget -> new SearchPortfolio(lagging, budget).run());
        });
        return allowance.isEmpty() || min < 0 ? OptionalInt.empty() : OptionalInt.of((int) min);
    }

    /** A budget that several checks share. One undecided check makes the whole measurement unknown. */
    private static final class SharedBudget {
        private final Budget budget;
        private long left = STEPS_IN_ALL;

        SharedBudget(Budget budget) {
            this.budget = budget;
        }

        boolean answer(Function<Budget, LinearizationSearch.Result> query) {
            left = budget.end() == null ? left : 0;
            if (isEmpty()) {
                return true; // true ends the caller's search soonest
            }
            LinearizationSearch.Result result = query.apply(budget.atMost(left));
            left = result instanceof LinearizationSearch.Exhausted ? 0 : left - Math.min(left, result.steps());
            return result instanceof LinearizationSearch.Found;
        }

        boolean isEmpty() {
            return left == 0;
        }
    }

    private static <S extends Model<S>> OptionalLong nanos(
            List<Operation> operations, HoldsOneValue holder, SingleObjectCheck<S> decider, SharedBudget allowance) {
        long last = 0;
        for (Operation operation : operations) {
            if (operation.invokedAt() < 0 || (operation.isOk() && operation.completedAt() < operation.invokedAt())) {
                return OptionalLong.empty();
            }
            last = Math.max(last, Math.max(operation.invokedAt(), operation.completedAt()));
        }
        long min = min(1, last / UNIT_NANOS + 1, units -> {
            List<Operation> earlier = DeltaRelaxation.by(units * UNIT_NANOS, operations, holder);
            return allowance.answer(budget -> decider.decide(earlier, budget).result());
        });
        return allowance.isEmpty() || min < 0 ? OptionalLong.empty() : OptionalLong.of(min * UNIT_NANOS);
    }

    /** Returns the smallest number in the range that satisfies the monotone predicate, or -1 if none does. */
    private static long min(long from, long to, LongPredicate suffices) {
        long tooLittle = from - 1;
        long enough = from;
        while (!suffices.test(enough)) {
            if (enough == to) {
                return -1;
            }
            tooLittle = enough;
            enough = Math.min(to, 2 * enough);
        }
        while (enough - tooLittle > 1) {
            long middle = tooLittle + (enough - tooLittle) / 2;
            if (suffices.test(middle)) {
                enough = middle;
            } else {
                tooLittle = middle;
            }
        }
        return enough;
    }

    static boolean isRead(Operation operation, HoldsOneValue holder) {
        Access access = holder.access(operation);
        return operation.isOk() && access.needs() && !access.puts();
    }
}
