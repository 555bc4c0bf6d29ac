package dev.faultline.harness.relay;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one SQL statement does to the stored data. This is stricter than its {@link SqlStatementKind}, for which a lock is a write too.
 *
 * @param name such as {@code UPDATE notes} or {@code ALTER notes}
 */
record SqlChange(Effect effect, CallName name) {
    enum Effect {
        NONE,
        /** It lasts once its transaction commits. */
        WRITE,
        /** It commits itself and all before it, as MySQL's DDL does. */
        COMMITTING_WRITE,
        /** It may write, and may commit or not, as a procedure of MySQL may. */
        UNKNOWN,
        BEGIN,
        COMMIT,
        ROLLBACK,
        AUTOCOMMIT_ON
    }

    private static final Set<String> DEFINITIONS = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE", "RENAME");

    private static final Pattern DEFINED = Pattern.compile("(?:truncate(?:\\s+table)?|[^(]*?\\b(?:tables?|view|index"
            + "|sequence|type|domain|schema|database|extension|function|procedure|trigger|event))\\s+"
            + "(?:(?:concurrently|if|not|exists|only|on|\\?)\\s+)*+(?:\\w+\\.)?([a-z_]\\w*)");

    private static final Pattern TEMPORARY =
            Pattern.compile("(?:create|drop)\\s+(?:(?:or|replace|global|local)\\s+)*temp(?:orary)?\\s");

    /** They take or release a lock, or read PostgreSQL's catalog. */
    private static final Pattern FUNCTION_WITHOUT_WRITES = Pattern.compile(
            "_?pg_(?!create_|drop_)\\w+|information_schema\\.\\w+|has_\\w+_privilege|\\w+_description|array_\\w+"
                    + "|get_lock|release_(?:all_)?locks?|is_(?:free|used)_lock|sleep|txid_current");

    private static final Pattern INTO_TABLE = Pattern.compile("\\binto\\s+(?!@|temp\\b|temporary\\b)");
    private static final Pattern EXPORT = Pattern.compile("copy\\b.*\\bto\\s+stdout\\b", Pattern.DOTALL);

    /** They change nothing, although the relay does not count them as reads. */
    private static final Set<String> WITHOUT_WRITES = Set.of("listen", "notify", "kill", "help", "checkpoint");

    /**
     * @param statement begins with its verb, is in lower case, and has no literals or comments
     * @param name that of the statement as a call
     */
    static List<SqlChange> of(
            String verb, String statement, CallName name, List<SqlStatementKind> kinds, boolean mySql) {
        CallName named = withObject(verb, statement, name);
        return kinds.stream()
                .map(kind -> new SqlChange(effect(kind, verb, statement, mySql), named))
                .toList();
    }

    private static CallName withObject(String verb, String statement, CallName name) {
        String command = verb.toUpperCase(Locale.ROOT);
        Matcher object = DEFINED.matcher(statement);
        return DEFINITIONS.contains(command) && object.lookingAt()
                ? CallName.of(command, object.group(1).replaceAll("\\d+", "*"))
                : name;
    }

    private static Effect effect(SqlStatementKind kind, String verb, String statement, boolean mySql) {
        if (TEMPORARY.matcher(statement).lookingAt() || WITHOUT_WRITES.contains(verb)) {
            return Effect.NONE;
        }
        return switch (kind) {
            case READ -> Effect.NONE;
            case MAY_WRITE -> ofQuery(statement);
            case WRITE -> verb.equals("lock") || EXPORT.matcher(statement).lookingAt() ? Effect.NONE : Effect.WRITE;
            case IMMEDIATE -> ofImmediate(verb, statement, mySql);
            case BEGIN -> Effect.BEGIN;
            case END -> verb.equals("rollback") || verb.equals("abort") ? Effect.ROLLBACK : Effect.COMMIT;
            case AUTOCOMMIT_ON -> Effect.AUTOCOMMIT_ON;
        };
    }

    private static Effect ofImmediate(String verb, String statement, boolean mySql) {
        return switch (verb) {
            case "select", "do" -> ofQuery(statement);
            case "lock", "unlock", "flush", "analyze", "check" -> Effect.COMMIT;
            case "create", "alter", "drop", "truncate", "rename", "grant", "revoke", "optimize", "repair" ->
                mySql ? Effect.COMMITTING_WRITE : Effect.WRITE;
            case "load" -> Effect.WRITE;
            default -> Effect.UNKNOWN;
        };
    }

    /** A function that is not known may be the migration itself. */
    private static Effect ofQuery(String query) {
        boolean writes = INTO_TABLE.matcher(query).find()
                || SqlStatementKind.otherFunctionsIn(query)
                        .anyMatch(function ->
                                !FUNCTION_WITHOUT_WRITES.matcher(function).matches());
        return writes ? Effect.WRITE : Effect.NONE;
    }

    /** Whether it creates, changes or removes a table or another object. */
    boolean isDefinition() {
        return name.commands().stream().anyMatch(DEFINITIONS::contains);
    }
}
