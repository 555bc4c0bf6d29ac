package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each read on its own is linearizable together with all writes and compare-and-sets.
 *
 * <p>Removing reads preserves linearizability. So reads that pass as a group also pass individually, and only a failing
 * group is split in two. Conflicting reads are usually adjacent, so each half takes every other read.
 */
final class PerReadCheck<S extends Model<S> & HoldsOneValue> {
    private final String key;
    private final SingleObjectCheck<S> decider;
    private final List<Operation> writes = new ArrayList<>();
    private final List<Operation> reads = new ArrayList<>();
    private long stepsLeft;

    /** Prepares the check. The key is EDN, or empty if there is only one object. */
    PerReadCheck(String key, List<Operation> operations, SingleObjectCheck<S> decider) {
        this.key = key;
        this.decider = decider;
        this.stepsLeft = decider.budget().steps();
        for (Operation operation : operations) {
            Access access = decider.model().access(operation);
            if (access.puts()) {
                writes.add(operation);
            } else if (access.needs() && operation.isOk()) {
                reads.add(operation);
            }
        }
    }

    Verdict judge() {
        try {
            LinearizationSearch.Impossible ofAll = clash(reads);
            if (ofAll == null) {
                return Verdict.valid();
            }
            LinearizationSearch.Impossible ofWrites = clash(List.of());
            return ofWrites == null ? checkParts(ofAll) : invalid(List.of(), ofWrites);
        } catch (OutOfBudget e) {
            return Verdict.unknown((key.isEmpty() ? "" : "key " + key + ": ")
                    + "the register is not atomic, and because of its compare-and-sets it is unknown whether"
                    + " each read is valid by itself: " + e.cause());
        }
    }

    private Verdict checkParts(LinearizationSearch.Impossible ofAll) throws OutOfBudget {
        Deque<List<Operation>> open = new ArrayDeque<>();
        List<Operation> together = reads;
        LinearizationSearch.Impossible clash = ofAll;
        while (clash != null || !open.isEmpty()) {
            if (clash != null && together.size() == 1) {
                return invalid(together, clash);
            }
            if (clash != null) {
                open.add(everyOther(together, 0));
                open.add(everyOther(together, 1));
            }
            together = open.remove();
            clash = clash(together);
        }
        return Verdict.valid();
    }

    /** Returns the conflict between these reads and all writes, or null if they are linearizable together. */
    private LinearizationSearch.@Nullable Impossible clash(List<Operation> together) throws OutOfBudget {
        Budget budget = decider.budget();
        Cause end = budget.end();
        if (end != null) {
            throw new OutOfBudget(end, end == Cause.TIME ? "the search ran out of time" : "the search was cancelled");
        }
        if (stepsLeft <= 0) {
            throw new OutOfBudget(Cause.STEPS, "the searches reached their limit of " + budget.steps() + " steps");
        }
        LinearizationSearch.Result result =
                decider.decide(withWrites(together), budget.atMost(stepsLeft)).result();
        stepsLeft -= result.steps();
        if (result instanceof LinearizationSearch.Exhausted exhausted) {
            throw new OutOfBudget(exhausted.kind(), exhausted.cause());
        }
        return result instanceof LinearizationSearch.Impossible impossible ? impossible : null;
    }

    private static List<Operation> everyOther(List<Operation> operations, int first) {
        List<Operation> half = new ArrayList<>();
        for (int i = first; i < operations.size(); i += 2) {
            half.add(operations.get(i));
        }
        return half;
    }

    /** Merges the reads with the writes. Both lists and the result are in order of invocation. */
    private List<Operation> withWrites(List<Operation> some) {
        List<Operation> all = new ArrayList<>(writes.size() + some.size());
        int next = 0;
        for (Operation write : writes) {
            for (; next < some.size() && some.get(next).invokedRank() < write.invokedRank(); next++) {
                all.add(some.get(next));
            }
            all.add(write);
        }
        all.addAll(some.subList(next, some.size()));
        return all;
    }

    /** Builds the verdict. {@code read} is empty if the writes alone are not linearizable. */
    private Invalid invalid(List<Operation> read, LinearizationSearch.Impossible clash) {
        KeyViolation<S> violation = KeyViolation.locate(null, withWrites(read), clash, decider);
        Operation badOp = read.isEmpty() ? violation.misfit() : read.get(0);
        return new Invalid(RegularityWitness.clash(
                key, badOp, MinimalCounterexample.of(violation).operations()));
    }
}
