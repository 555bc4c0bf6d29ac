package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the witness of a violation, with a minimal counterexample and the longest legal order. */
final class WitnessBuilder {
    /** The budget for finding an order that only illustrates the verdict: less than a second. */
    private static final long ORDER_STEPS = 200_000;

    /** The maximum number of operations to search for such an order when a fast path gives none. */
    private static final int SEARCHED_MAX = 10_000;

    /** A linearization up to the first non-linearizable operation, and why the model rejects that operation next. */
    private record DeadEnd(List<Operation> order, String reason) {}

    private WitnessBuilder() {}

    static <S extends Model<S>> LinearizabilityWitness of(KeyViolation<S> violation, List<KeyViolation<S>> others) {
        MinimalCounterexample<S> core = MinimalCounterexample.of(violation);
        DeadEnd deadEnd = followLongestOrder(violation);
        Staleness staleness =
                violation.model() instanceof HoldsOneValue holder ? Staleness.find(violation, holder) : null;
        return new LinearizabilityWitness(
                violation.key(),
                violation.misfit(),
                violation.prefix(),
                true,
                core.operations(),
                core.minimal(),
                violation.because(),
                new AnnotatedLinearization<>(violation.model(), deadEnd.order()),
                deadEnd.reason(),
                staleness,
                others.stream()
                        .map(other -> new LinearizabilityWitness.Other(other.key(), other.misfit()))
                        .toList());
    }

    private static <S extends Model<S>> DeadEnd followLongestOrder(KeyViolation<S> violation) {
        LinearizationSearch.Result result = longestOrder(violation);
        if (result instanceof LinearizationSearch.Exhausted exhausted) {
            return new DeadEnd(List.of(), "no order of the other operations was found: " + exhausted.cause());
        }
        String noOrder = "no order of the operations before it leads to a state that allows it";
        if (!(result instanceof LinearizationSearch.Found found)) {
            return new DeadEnd(List.of(), noOrder);
        }
        S state = violation.model();
        for (Operation operation : found.order()) {
            if (violation.decider().budget().end() != null) {
                return new DeadEnd(List.of(), "time ran out before the other operations were ordered");
            }
            state = AnnotatedLinearization.after(state, operation);
        }
        return new DeadEnd(
                found.order(),
                state.step(violation.misfit()) instanceof Step.Illegal<S> illegal ? illegal.message() : noOrder);
    }

    private static <S extends Model<S>> LinearizationSearch.Result longestOrder(KeyViolation<S> violation) {
        LinearizationSearch.Result atHand = orderAtHand(violation);
        if (atHand != null) {
            return atHand;
        }
        Operation badOp = violation.misfit();
        List<Operation> before = violation.prefix().stream()
                .filter(operation -> operation.invokedRank() != badOp.invokedRank())
                .toList();
        SingleObjectCheck<S> decider = violation.decider();
        if (decider.paths().isEmpty()) {
            return decider.decide(before).result();
        }
        LinearizationSearch.Result quick = new SingleObjectCheck<>(
                        violation.model(), decider.budget(), decider.paths(), false)
                .decide(before)
                .result();
        if (quick instanceof LinearizationSearch.Found found && (!found.order().isEmpty() || before.isEmpty())) {
            return quick;
        }
        return before.size() > SEARCHED_MAX
                ? new LinearizationSearch.Exhausted("there are too many operations to search", 0, Cause.STEPS)
                : new SingleObjectCheck<>(violation.model(), decider.budget().atMost(ORDER_STEPS), List.of(), true)
                        .decide(before)
                        .result(); // some fast paths give no order
    }

    /** Reuses the linearization of the previous prefix, unless it contains the non-linearizable operation. */
    private static LinearizationSearch.@Nullable Result orderAtHand(KeyViolation<?> violation) {
        LinearizationSearch.Found found = violation.before();
        int badOp = violation.misfit().invokedRank();
        return found == null
                        || found.order().isEmpty()
                        || found.order().stream().anyMatch(operation -> operation.invokedRank() == badOp)
                ? null
                : found;
    }
}
