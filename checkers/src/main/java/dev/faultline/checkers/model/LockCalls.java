package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import java.util.Set;

/** The function names that acquire and release a lock. */
public final class LockCalls {
    static final Set<String> FUNCTIONS = Set.of("acquire", "release", "lock", "unlock");

    private LockCalls() {}

    /** Whether the function acquires the lock. */
    public static boolean acquires(String function) {
        return function.equals("acquire") || function.equals("lock");
    }

    static boolean acquires(Operation operation) {
        return acquires(operation.function());
    }

    /** The format of the message for an illegal step. As an argument, the owner would be printed as EDN. */
    static String heldBy(String function, ProcessId owner) {
        return function + ", but process " + owner.toString().replace("%", "%%") + " holds it";
    }
}
