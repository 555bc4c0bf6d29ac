package dev.faultline.checkers.model;

import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import java.util.Set;

/**
 * A lock that takes the owner from each operation's value instead of its process, because one client may use several
 * connections.
 *
 * @param lock a model that treats the process as the owner
 */
record OwnerInValueLock<S extends Model<S>>(S lock) implements Model<OwnerInValueLock<S>> {

    @Override
    public Step<OwnerInValueLock<S>> step(Operation op) {
        Step<S> step = lock.step(byOwner(op));
        if (step instanceof Step.Illegal<S> illegal) {
            return new Step.Illegal<>(illegal.format().replace("process ", ""), illegal.arguments());
        }
        return to(new OwnerInValueLock<>(((Step.Next<S>) step).state()));
    }

    private static Operation byOwner(Operation op) {
        Object owner = op.value();
        if (owner == null) {
            throw new MalformedOperation(op + ": expected the owner as its value");
        }
        try {
            return new Operation(
                    new ProcessId(owner),
                    op.function(),
                    op.argument(),
                    op.result(),
                    op.outcome(),
                    op.invokedRank(),
                    op.completedRank(),
                    op.invokedAt(),
                    op.completedAt(),
                    op.node(),
                    op.error());
        } catch (IllegalArgumentException e) {
            throw new MalformedOperation(op + ": expected an owner that is a whole number or a name");
        }
    }

    @Override
    public Set<String> functions() {
        return lock.functions();
    }

    @Override
    public String describe() {
        return lock.describe().replace("process ", "");
    }
}
