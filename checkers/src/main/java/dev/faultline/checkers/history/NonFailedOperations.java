package dev.faultline.checkers.history;

import java.util.AbstractList;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The operations of a history that did not fail. The list keeps a reference to the history and creates each operation
 * on first access, because many algorithms use only the columns.
 */
final class NonFailedOperations extends AbstractList<Operation> implements RandomAccess {
    private final History history;
    private final int[] invocations;
    private final @Nullable Operation[] cache;
    private @Nullable Operations columns;

    NonFailedOperations(History history) {
        this.history = history;
        this.invocations = OperationColumnsBuilder.withoutFailed(history);
        this.cache = new Operation[invocations.length];
    }

    @Override
    public Operation get(int number) {
        Operation operation = cache[number];
        if (operation == null) {
            operation = history.operation(invocations[number]);
            cache[number] = operation;
        }
        return operation;
    }

    @Override
    public int size() {
        return cache.length;
    }

    /** The same operations in columns. */
    Operations columns() {
        Operations known = columns;
        if (known == null) {
            known = OperationColumnsBuilder.of(history, invocations, this);
            columns = known;
        }
        return known;
    }
}
