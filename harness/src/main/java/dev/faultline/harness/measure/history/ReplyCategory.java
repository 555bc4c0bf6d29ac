package dev.faultline.harness.measure.history;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Classifies how an operation ended, as its client saw it. */
public enum ReplyCategory {
    OK,
    /**
     * The node served the request and the result was negative, such as a failed compare-and-set or a transaction
     * conflict. Users read it as "declined".
     */
    ANSWERED,
    REFUSED,
    UNKNOWN;

    /**
     * How clients report that another operation won a conflict. A lock timeout is left out on purpose, because a lock that
     * is never released gives the same error.
     */
    private static final Pattern CONFLICT = Pattern.compile("(DefiniteFailure: )?(conflict\\b|HTTP 409\\b"
            // The optimistic transactions and registers of the built-in clients.
            + "|aborted: another transaction was faster|another one made it meanwhile|written each time since it was read"
            // The SQL states of a serialization failure, a deadlock and a duplicate key.
            + "|(40001|40P01|23505|23000) "
            // MariaDB's write conflict under snapshot isolation has only the general SQL state.
            + "|HY000 (\\(conn=\\d+\\) )?Record has changed since last read"
            // PostgreSQL's deadlock, which the XA transaction manager passes on without its SQL state.
            + "|ERROR: deadlock detected"
            // A change of permissions overtook the request.
            + "|(etcdserver: )?revision of auth store is old)");

    public boolean serves() {
        return this == OK || this == ANSWERED;
    }

    /**
     * @param answers errors that are normal replies from a serving node
     */
    public static ReplyCategory to(Operation operation, Set<String> answers) {
        return to(operation.outcome(), operation.error(), answers);
    }

    public static ReplyCategory to(Outcome outcome, @Nullable Object error, Set<String> answers) {
        return switch (outcome) {
            case OK -> OK;
            case FAIL -> isAnswer(String.valueOf(error), answers) ? ANSWERED : REFUSED;
            case INFO -> UNKNOWN;
        };
    }

    private static boolean isAnswer(String error, Set<String> answers) {
        return answers.contains(error) || CONFLICT.matcher(error).lookingAt();
    }
}
