package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.LinearizabilityWitness.Placed;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Step;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable linearization with a description of the state after each operation. The descriptions are built lazily,
 * because for a collection their size is quadratic in the history, and most callers never use them.
 */
final class AnnotatedLinearization<S extends Model<S>> extends AbstractList<Placed> implements RandomAccess {
    /** An order whose states take more characters than this is too long to read, and is reported as empty. */
    private static final long CHARACTERS_MAX = 50_000_000;

    private final S initial;
    private final List<Operation> order;
    private @Nullable List<Placed> placed;

    AnnotatedLinearization(S initial, List<Operation> order) {
        this.initial = initial;
        this.order = order;
    }

    /** Applies an operation that is known to be legal in this state. */
    static <S extends Model<S>> S after(S state, Operation operation) {
        if (state.step(operation) instanceof Step.Next<S> next) {
            return next.state();
        }
        throw new IllegalStateException(operation + " was found legal, but is not in " + state);
    }

    @Override
    public Placed get(int index) {
        return placed().get(index);
    }

    @Override
    public int size() {
        return placed().size();
    }

    private synchronized List<Placed> placed() {
        if (placed == null) {
            placed = describe();
        }
        return placed;
    }

    private List<Placed> describe() {
        List<Placed> all = new ArrayList<>();
        S state = initial;
        long characters = 0;
        for (Operation operation : order) {
            state = after(state, operation);
            String described = state.describe();
            characters += described.length();
            if (characters > CHARACTERS_MAX) {
                return List.of();
            }
            all.add(new Placed(operation, described));
        }
        return all;
    }
}
