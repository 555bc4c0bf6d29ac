package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.model.FifoQueue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.PriorityQueue;
import dev.faultline.checkers.model.Stack;
import dev.faultline.checkers.model.Step;
import dev.faultline.checkers.model.UnorderedQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reduces the size of searches on stacks and queues. A legal order stays legal when all operations on one value are
 * deleted, including the crashed removals that took it. So if a history is linearizable, so is every subhistory that
 * has either all or none of the operations on each value.
 */
final class StackQueuePruning {
    /** Models in which insertion is the only operation that is legal in every state. */
    private static final Set<Class<?>> MODELS =
            Set.of(Stack.class, FifoQueue.class, PriorityQueue.class, UnorderedQueue.class);

    private static final int FIRST_WIDTH = 4;
    private static final int WIDTH_MAX = 256;
    private static final long STEPS_PER_WINDOW = 100_000;

    private StackQueuePruning() {}

    /** Drops crashed insertions of values that no completed operation has, because each would double the states. */
    static List<Operation> withoutUnseenPuts(List<Operation> operations, Model<?> model) {
        if (!MODELS.contains(model.getClass())) {
            return operations;
        }
        Set<@Nullable Object> seen = new HashSet<>();
        operations.stream().filter(Operation::isOk).forEach(operation -> seen.add(operation.value()));
        return operations.stream()
                .filter(operation -> model.refusable(operation) || seen.contains(operation.value()))
                .toList();
    }

    /**
     * Decides a prefix that the fast paths decline because its last removals are still open. It searches only the
     * values of the latest completions, and doubles their number each round. If that subhistory is not linearizable,
     * neither is the prefix. Otherwise its linearization suggests results for the open removals, and a fast path checks
     * this guess on the whole prefix. Returns null if neither test decides.
     */
    static <S extends Model<S>> LinearizationSearch.@Nullable Result decideByItsEnd(
            List<Operation> prefix, SingleObjectCheck<S> decider) {
        S model = decider.model();
        if (!MODELS.contains(model.getClass()) || !decider.search()) {
            return null;
        }
        SingleObjectCheck<S> quick = new SingleObjectCheck<>(model, decider.budget(), decider.paths(), false);
        LinearizationSearch.Result direct = quick.decide(prefix).result();
        if (!(direct instanceof LinearizationSearch.Exhausted)) {
            return direct;
        }
        List<Operation> latestFirst = prefix.stream()
                .filter(Operation::isOk)
                .sorted(Comparator.comparingInt(Operation::completedRank).reversed())
                .toList();
        for (int width = FIRST_WIDTH; width <= WIDTH_MAX && width < latestFirst.size(); width *= 2) {
            // Including nil keeps crashed removals, and those that found nothing, in every subhistory.
            Set<@Nullable Object> values = new LinkedHashSet<>();
            values.add(null);
            latestFirst.subList(0, width).forEach(operation -> values.add(operation.value()));
            List<Operation> part = prefix.stream()
                    .filter(operation -> values.contains(operation.value()) || isCrashedTake(operation, model))
                    .toList();
            LinearizationSearch.Result result = decider.decide(
                            part, decider.budget().atMost(STEPS_PER_WINDOW))
                    .result();
            if (result instanceof LinearizationSearch.Impossible) {
                return new LinearizationSearch.Impossible(result.steps(), List.of(), "", -1);
            }
            if (!(result instanceof LinearizationSearch.Found found)) {
                return null;
            }
            int end = latestFirst.get(0).completedRank();
            List<Operation> guess = completed(prefix, taken(found.order(), values, model, end), model);
            if (quick.decide(guess).result() instanceof LinearizationSearch.Found) {
                return new LinearizationSearch.Found(List.of(), new int[0], result.steps());
            }
        }
        return null;
    }

    private static boolean isCrashedTake(Operation operation, Model<?> model) {
        return !operation.isOk() && model.refusable(operation);
    }

    /**
     * Finds the crashed removals that take an element in this order, and completes them with that element after
     * {@code end}. The result is keyed by invocation rank.
     */
    private static <S extends Model<S>> Map<Integer, Operation> taken(
            List<Operation> order, Set<@Nullable Object> values, S model, int end) {
        Map<Integer, Operation> taken = new HashMap<>();
        S state = model;
        for (Operation operation : order) {
            if (isCrashedTake(operation, model)) {
                for (Object value : values) {
                    Operation answered = returning(operation, value, end + 1 + taken.size());
                    if (value != null && state.step(answered) instanceof Step.Next) {
                        taken.put(operation.invokedRank(), answered);
                        break;
                    }
                }
            }
            state = state.step(operation) instanceof Step.Next<S> next ? next.state() : state;
        }
        return taken;
    }

    private static Operation returning(Operation take, @Nullable Object value, int rank) {
        return new Operation(
                take.process(),
                take.function(),
                take.argument(),
                value,
                Outcome.OK,
                take.invokedRank(),
                rank,
                take.invokedAt(),
                -1,
                take.node(),
                null);
    }

    /** Returns the prefix with the given removals completed and all other crashed removals dropped. */
    private static List<Operation> completed(List<Operation> prefix, Map<Integer, Operation> taken, Model<?> model) {
        List<Operation> operations = new ArrayList<>();
        for (Operation operation : prefix) {
            Operation known = taken.getOrDefault(operation.invokedRank(), operation);
            if (!isCrashedTake(known, model)) {
                operations.add(known);
            }
        }
        return operations;
    }
}
