package dev.faultline.checkers.lock;

import dev.faultline.checkers.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * The period in which a client is known to have believed that it held a lock under one token. It lasts from the
 * completion of the acquisition to the invocation of the last operation under that token.
 */
final class HoldInterval {
    private final Operation acquired;
    private final List<Operation> operations = new ArrayList<>();

    HoldInterval(Operation acquired) {
        this.acquired = acquired;
    }

    void add(Operation operation) {
        operations.add(operation);
    }

    Operation acquired() {
        return acquired;
    }

    /** What was done under this token, failed operations included, in order of invocation. */
    List<Operation> operations() {
        return operations;
    }

    long fromNanos() {
        return acquired.completedAt();
    }

    long toNanos() {
        return operations.isEmpty()
                ? acquired.completedAt()
                : operations.get(operations.size() - 1).invokedAt();
    }

    /** The completion time of the last successful renewal up to that moment, or else of the acquisition. */
    long renewedNanos(long moment) {
        long renewed = acquired.completedAt();
        for (Operation operation : operations) {
            if (operation.function().equals("renew") && operation.isOk() && operation.completedAt() <= moment) {
                renewed = operation.completedAt();
            }
        }
        return renewed;
    }
}
