package dev.faultline.checkers.explain;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.linear.LinearizabilityWitness.Placed;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Enumerates the legal orders that lead up to the first non-linearizable operation, and why the model rejects it after
 * each.
 *
 * <p>The checker supplies one such order. This class keeps its prefix, and permutes its last operations as far as
 * real-time order allows, optionally adding open operations. It collects a limited number of distinct final states.
 */
final class FinalPathSearch<S extends Model<S>> {
    /** The maximum number of orders to report, one per final state. */
    static final int PATHS_MAX = 12;

    /** The number of operations at the end of the known order that are permuted. */
    private static final int REORDERED = 24;

    private static final int NODES_MAX = 20_000;

    private final S model;
    private final LinearizabilityWitness witness;
    private final List<Operation> pool = new ArrayList<>();
    private final Map<S, FinalPath> deadEnds = new LinkedHashMap<>();
    private final Set<Node<S>> visited = new HashSet<>();
    private final List<Placed> tail = new ArrayList<>();
    private final int skipped;
    private String stateBefore = "";
    private int nodes;

    private record Node<S>(long placed, S state) {}

    FinalPathSearch(S model, LinearizabilityWitness witness) {
        this.model = model;
        this.witness = witness;
        this.skipped = Math.max(0, witness.longestOrder().size() - REORDERED);
    }

    List<FinalPath> paths() {
        List<Placed> order = witness.longestOrder();
        S state = model;
        Set<Integer> kept = new HashSet<>();
        for (Placed placed : order.subList(0, skipped)) {
            if (!(state.step(placed.operation()) instanceof Step.Next<S> next)) {
                throw new IllegalStateException(placed.operation() + " is in the order, but not legal in " + state);
            }
            state = next.state();
            kept.add(placed.operation().invokedRank());
        }
        stateBefore = state.describe();
        order.subList(skipped, order.size()).forEach(placed -> pool.add(placed.operation()));
        addOpen(kept);
        if (!order.isEmpty() || witness.prefix().size() <= Long.SIZE) {
            extend(0L, state);
        }
        return List.copyOf(deadEnds.values());
    }

    /** Adds the operations that the known order omits, latest first, as long as the pool fits in a 64-bit mask. */
    private void addOpen(Set<Integer> kept) {
        Set<Integer> known = new HashSet<>(kept);
        pool.forEach(operation -> known.add(operation.invokedRank()));
        known.add(witness.misfit().invokedRank());
        List<Operation> prefix = witness.prefix();
        for (int op = prefix.size() - 1; op >= 0 && pool.size() < Long.SIZE; op--) {
            Operation operation = prefix.get(op);
            if (!known.contains(operation.invokedRank()) && (operation.isOk() || !model.changesNothing(operation))) {
                pool.add(operation);
            }
        }
    }

    /** Searches depth first. The size of the pool bounds the recursion. */
    private void extend(long placed, S state) {
        if (++nodes > NODES_MAX || !visited.add(new Node<>(placed, state))) {
            return;
        }
        int mustEnd = firstEnd(placed);
        if (mustEnd == Operation.NEVER && state.step(witness.misfit()) instanceof Step.Illegal<S> refusal) {
            addDeadEnd(state, refusal);
        }
        for (int op = 0; op < pool.size(); op++) {
            Operation operation = pool.get(op);
            if ((placed >>> op & 1) == 0
                    && operation.invokedRank() < mustEnd
                    && !hasEarlierTwin(op, placed)
                    && state.step(operation) instanceof Step.Next<S> next) {
                tail.add(new Placed(operation, next.state().describe()));
                extend(placed | 1L << op, next.state());
                tail.remove(tail.size() - 1);
            }
        }
    }

    /** Keeps the shortest order for each final state, because it uses no unnecessary open operations. */
    private void addDeadEnd(S state, Step.Illegal<S> refusal) {
        FinalPath known = deadEnds.get(state);
        if (known == null ? deadEnds.size() < PATHS_MAX : known.placed().size() > tail.size()) {
            deadEnds.put(state, new FinalPath(skipped, stateBefore, tail, refusal.message()));
        }
    }

    private int firstEnd(long placed) {
        int first = Operation.NEVER;
        for (int op = 0; op < pool.size(); op++) {
            if ((placed >>> op & 1) == 0) {
                first = Math.min(first, pool.get(op).completedRank());
            }
        }
        return first;
    }

    /** Equivalent open operations are interchangeable, so only the first unplaced one is tried. */
    private boolean hasEarlierTwin(int op, long placed) {
        Operation operation = pool.get(op);
        if (operation.isOk()) {
            return false;
        }
        for (int other = 0; other < op; other++) {
            if ((placed >>> other & 1) == 0 && isTwin(pool.get(other), operation)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isTwin(Operation first, Operation second) {
        return !first.isOk()
                && first.function().equals(second.function())
                && Objects.equals(first.value(), second.value());
    }
}
