package dev.faultline.checkers.history;

import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The words that call records use for functions and outcomes. */
final class CallVocabulary {
    /** Functions that return a value and take at most a key. */
    private static final Set<String> READS = Set.of("read", "get", "r", "peek", "dequeue", "pop", "poll", "drain");

    /** Updates that may return the new state rather than their argument. */
    private static final Set<String> OTHER_UPDATES = Set.of("increment", "decrement", "acquire", "release", "delete");

    private static final Pattern ABORT = Pattern.compile(
            "(?is)^(?!.*(ambiguous|unknown|undetermined)).*(abort|roll(ed)?.?back|deadlock|conflict|serializ)");

    /** Errors after which the server may still have executed the request. */
    private static final Pattern NO_ANSWER = Pattern.compile(
            "time(d|d?[ _-])?out|deadline|conn.*(reset|closed|lost|abort)|lost conn|broken ?pipe|hang up|\\beof",
            Pattern.CASE_INSENSITIVE);

    /** Other errors and statuses that plainly say nothing about a key. */
    private static final Pattern NO_CONTACT = Pattern.compile(
            "connect|refused|unavailable|unreachable|socket|network|cancel"
                    + "|^status: (info|unknown|indeterminate|pending|408|50[234])$",
            Pattern.CASE_INSENSITIVE);

    private CallVocabulary() {}

    /** The name by which the models know a function. */
    static String function(String recorded) {
        return switch (recorded) {
            case "set" -> "put";
            case "del" -> "delete";
            case "compareandswap",
                    "compareandset",
                    "compare_and_swap",
                    "compare_and_set",
                    "compare-and-swap",
                    "compare-and-set" -> "cas";
            case "enq" -> "enqueue";
            case "deq" -> "dequeue";
            default -> recorded;
        };
    }

    static boolean isRead(String function) {
        return READS.contains(function);
    }

    /** Whether the function reads the value of a register or key. */
    static boolean isGet(String function) {
        return function.equals("get") || function.equals("read");
    }

    /** Whether the function is an update, so that its response is not an observed value. */
    static boolean isUpdate(String function) {
        return CompletionMatchCheck.isGiven(function) || OTHER_UPDATES.contains(function);
    }

    /** The outcome that a status states; null for an unknown one, and for one that {@link #saysAbsent says absent}. */
    static @Nullable Outcome outcome(@Nullable Object status) {
        if (status instanceof Long code) { // an HTTP status
            return code >= 200 && code < 300 ? Outcome.OK : code >= 300 && code < 600 ? Outcome.INFO : null;
        }
        return switch (letters(status)) {
            case "ok",
                    "success",
                    "succeeded",
                    "successful",
                    "completed",
                    "complete",
                    "done",
                    "true",
                    "committed",
                    "applied",
                    "acked",
                    "acknowledged",
                    "found",
                    "hit",
                    "commit" -> Outcome.OK;
            case "fail",
                    "failed",
                    "failure",
                    "aborted",
                    "rejected",
                    "mismatch",
                    "casfailed",
                    "casmismatch",
                    "preconditionfailed",
                    "abort",
                    "rollback",
                    "rolledback" -> Outcome.FAIL;
            case "info",
                    "unknown",
                    "indeterminate",
                    "timeout",
                    "timedout",
                    "error",
                    "err",
                    "pending",
                    "open",
                    "crashed",
                    "cancelled",
                    "canceled",
                    "false",
                    "ambiguous",
                    "uncertain",
                    "maybe",
                    "errmaybe",
                    "incomplete",
                    "unavailable",
                    "deadlineexceeded",
                    "conflict" -> Outcome.INFO;
            default -> null;
        };
    }

    /** Whether a status or an error says that the key has no value. A leader or a session that was not found is another matter. */
    static boolean saysAbsent(@Nullable Object status) {
        String word = letters(status);
        return switch (word.startsWith("error")
                ? word.substring(5)
                : word.startsWith("err") ? word.substring(3) : word) {
            case "notfound", "nokey", "absent", "missing", "miss", "notexist", "doesnotexist", "nonode" -> true;
            default ->
                Long.valueOf(404).equals(status)
                        || word.contains("keynotfound")
                        || word.contains("keydoesnotexist")
                        || word.contains("nosuchkey")
                        || word.startsWith("keyerror")
                        || word.startsWith("enoent")
                        || ((word.contains("redisnil") || word.contains("norows") || word.contains("cachemiss"))
                                && !isOutage(String.valueOf(status)));
        };
    }

    /** Whether a status says only that the call failed, and the error shows that the client merely got no answer. */
    static boolean gaveUp(@Nullable Object status, @Nullable Object error) {
        return letters(status).startsWith("fail")
                && NO_ANSWER.matcher(String.valueOf(error)).find();
    }

    /** Whether an error is plainly a timeout or a failed connection. */
    static boolean isOutage(String error) {
        return NO_ANSWER.matcher(error).find() || NO_CONTACT.matcher(error).find();
    }

    /** Whether an error plainly says that the system rolled a transaction back. */
    static boolean isAbort(String error) {
        return ABORT.matcher(error).find() && !isOutage(error);
    }

    /** Whether a status says that the key has a value. */
    static boolean saysFound(@Nullable Object status) {
        return letters(status).equals("found") || letters(status).equals("hit");
    }

    /** Whether a result is a word that may say how the call ended. */
    static boolean isStatus(@Nullable Object result) {
        return (result instanceof String || result instanceof Keyword)
                && (outcome(result) != null || saysAbsent(result));
    }

    /** Whether the error field of a record says that there was none. */
    static boolean isNoError(@Nullable Object error) {
        String word = letters(error);
        return isZero(error) || word.equals("ok") || word.equals("nil") || word.equals("none") || word.equals("null");
    }

    /** Whether the value is a zero value, which many programs write or omit for an unset field. */
    static boolean isZero(@Nullable Object value) {
        return value == null
                || value.equals(0L)
                || value.equals(false)
                || (value instanceof String text && text.isEmpty());
    }

    /** The truth value of a flag, or null if the value is not a flag. */
    static @Nullable Boolean flag(@Nullable Object value) {
        return switch (value instanceof Long ? value.toString() : letters(value)) {
            case "true", "yes", "1" -> Boolean.TRUE;
            case "false", "no", "0" -> Boolean.FALSE;
            default -> null;
        };
    }

    private static String letters(@Nullable Object value) {
        boolean isWord = value instanceof String || value instanceof Keyword || value instanceof Boolean;
        return isWord ? FieldRole.letters(String.valueOf(value)) : "";
    }
}
