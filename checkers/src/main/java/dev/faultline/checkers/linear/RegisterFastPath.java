package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;

/**
 * A fast path for registers in which no value is written twice (Gibbons and Korach 1997). It uses the zones of Golab,
 * Li and Shah (PODC 2011), extended to compare-and-set and crashed operations.
 *
 * <p>A write and the reads of its value are contiguous in any linearization, because the value never returns. A
 * compare-and-set from a to b joins the group of b to the group of a. Joined groups form a <em>chain</em>, which takes
 * effect as one block. Only two moments of a chain constrain other chains: its first completion f and its last
 * invocation s. Chain A must precede B if f(A) &lt; s(B). So the history is linearizable if and only if each chain is
 * consistent on its own and no two chains must precede each other. Two chains must do so if they are overlapping
 * forward zones [f, s], or if one is a backward zone [s, f] strictly inside a forward zone. Otherwise, sorting the
 * chains by the minimum of f and s satisfies all constraints.
 *
 * <p>Crashed reads are ignored. A crashed write or compare-and-set is kept only if a completed or kept operation
 * requires its value; the others need not have happened. A kept one has no completion, so it does not affect f.
 *
 * <p>The time is O(n log n) for n operations.
 */
final class RegisterFastPath implements FastPath {
    @Override
    public String name() {
        return "zones";
    }

    @Override
    public String about() {
        return "registers with compare-and-set in which no value is written twice";
    }

    @Override
    public Answer decide(Operations operations, Model<?> model) {
        if (!(model instanceof HoldsOneValue holder)) {
            return new Answer.NotMine("the model holds more than one value");
        }
        CasChains chains = new CasChains(operations, new ValueColumns(operations.all(), holder));
        int repeated = chains.assignWriters();
        if (repeated >= 0) {
            Operation writer = operations.operation(repeated);
            return new Answer.NotMine(Edn.print(holder.access(writer).put()) + " is written more than once, by "
                    + writer + " too (the initial value counts as written)");
        }
        chains.keepNeeded();
        return chains.decide();
    }
}
