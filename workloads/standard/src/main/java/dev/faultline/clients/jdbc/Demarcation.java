package dev.faultline.clients.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/**
 * How each transaction begins and commits.
 *
 * @param isReplica a boolean query that starts each transaction, which fails if the result is true; null for none
 * @param cancelSeconds the time after which the client cancels a commit; 0 for never
 */
public record Demarcation(@Nullable String isReplica, int cancelSeconds) {
    /** Transactions run on any server, and commits are never cancelled. */
    public static final Demarcation PLAIN = new Demarcation(null, 0);

    private static final String WARNING = "01000";
    private static final String READ_ONLY = "25006";
    private static final String OUTCOME_UNKNOWN = "40003";

    void begin(Connection connection) throws SQLException {
        if (isReplica != null
                && StatementRunner.select(connection, isReplica, row -> row.getBoolean(1))
                        .contains(true)) {
            throw new SQLException("only the primary is asked, and this is a replica", READ_ONLY);
        }
    }

    void commit(Connection connection) throws SQLException {
        if (cancelSeconds == 0) {
            connection.clearWarnings();
            connection.commit();
            requireNone(connection.getWarnings());
            return;
        }
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(cancelSeconds);
            statement.execute("COMMIT");
            requireNone(statement.getWarnings());
        }
    }

    /**
     * PostgreSQL reports success for a commit whose wait for a standby was cancelled, by whomever, though a failover may undo it. It adds a
     * warning, which has no code of its own and is in the server's language ({@code SyncRepWaitForLSN} in syncrep.c).
     */
    private static void requireNone(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (WARNING.equals(warning.getSQLState())) {
                throw new SQLException("committed with a warning: " + warning.getMessage(), OUTCOME_UNKNOWN, warning);
            }
        }
    }
}
