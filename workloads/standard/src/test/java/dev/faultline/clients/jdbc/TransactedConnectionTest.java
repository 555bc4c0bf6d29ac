package dev.faultline.clients.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.DefiniteFailure;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a failure tells, by where it came and by what the database said. */
class TransactedConnectionTest {
    private final List<String> calls = new ArrayList<>();
    private @Nullable SQLWarning warning;
    private boolean closed;
    private String product = "MariaDB";

    private <T> T answering(Class<T> type, Object answer) {
        return type.cast(Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
    }

    /** @param failures the SQL state with which calls of these names fail */
    private TransactedConnection connection(Map<String, String> failures) throws SQLException {
        Connection connection = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                    if (method.getName().endsWith("Warnings")) {
                        return warning;
                    }
                    if (method.getName().equals("isClosed")) {
                        return closed;
                    }
                    if (method.getName().equals("getMetaData")) {
                        return answering(DatabaseMetaData.class, product);
                    }
                    if (method.getName().equals("prepareStatement")) {
                        calls.add((String) arguments[0]);
                        return answering(PreparedStatement.class, 0);
                    }
                    calls.add(method.getName());
                    if (failures.containsKey(method.getName())) {
                        throw new SQLException("no", failures.get(method.getName()));
                    }
                    return null;
                });
        TransactedConnection transacted =
                new TransactedConnection(connection, Isolation.SERIALIZABLE, Duration.ofSeconds(1));
        calls.clear();
        return transacted;
    }

    @Test
    void what_was_committed_is_done() throws Exception {
        assertThat(connection(Map.of()).<Integer>transact(c -> 7)).isEqualTo(7);
        assertThat(calls).containsExactly("commit");
    }

    @Test
    void a_commit_whose_wait_for_a_standby_was_cancelled_is_unknown() throws Exception {
        SQLWarning notice = new SQLWarning("only a notice", "00000");
        warning = notice;
        TransactedConnection connection = connection(Map.of());
        assertThat(connection.<Integer>transact(c -> 7)).isEqualTo(7);

        notice.setNextWarning(new SQLWarning("canceling wait", "01000"));
        assertThatThrownBy(() -> connection.transact(c -> 7))
                .isInstanceOf(SQLException.class)
                .hasMessageEndingWith("canceling wait");
    }

    @Test
    void a_lost_connection_ends_its_client_though_the_driver_rolls_back_in_silence() throws Exception {
        TransactedConnection connection = connection(Map.of());
        closed = true;
        SQLException lost = new SQLException("socket error", "08000");

        assertThatThrownBy(() -> connection.transact(c -> {
                    throw lost;
                }))
                .isSameAs(lost);
    }

    @ParameterizedTest
    @ValueSource(strings = {"40001", "40002", "40P01"})
    void a_commit_that_the_database_says_it_aborted_has_not_happened(String state) throws Exception {
        TransactedConnection connection = connection(Map.of("commit", state));
        assertThatThrownBy(() -> connection.transact(c -> 7))
                .isInstanceOf(DefiniteFailure.class)
                .hasMessage(state + " no");
        assertThat(calls).containsExactly("commit", "rollback");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ERROR: Operation expired: kAborted", "ERROR: Transaction 7f expired or aborted by a conflict"})
    void a_commit_of_a_transaction_that_has_expired_may_have_happened(String message) throws Exception {
        SQLException expired = new SQLException(message, "40001");
        try (TransactedConnection connection = failingCommits(expired, "SELECT 1")) {
            assertThatThrownBy(() -> connection.transact(c -> 7)).isSameAs(expired);
            assertThatThrownBy(() -> connection.transact(c -> {
                        throw expired;
                    }))
                    .as("before the commit")
                    .isInstanceOf(DefiniteFailure.class);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SELECT 'wsrep_ready', 'ON' | true",
                "SELECT 'no Galera', '' WHERE FALSE | true",
                "SELECT 'wsrep_ready', 'OFF' | false",
                "SELECT * FROM no_answer | false"
            })
    void a_deadlock_at_a_commit_is_definite_only_on_a_node_that_still_has_its_group(String status, boolean definite)
            throws Exception {
        try (TransactedConnection connection = failingCommits(new SQLException("Deadlock", "40001", 1213), status)) {
            assertThatThrownBy(() -> connection.transact(c -> 7))
                    .isInstanceOf(definite ? DefiniteFailure.class : SQLException.class);
        }
    }

    /** @param status the query that H2 runs in place of any other */
    private TransactedConnection failingCommits(SQLException failure, String status) throws SQLException {
        Connection h2 = DriverManager.getConnection("jdbc:h2:mem:");
        Connection connection = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "commit" -> throw failure;
                    case "prepareStatement" -> h2.prepareStatement(status);
                    default -> method.invoke(h2, arguments);
                });
        return new TransactedConnection(connection, Isolation.SERIALIZABLE, Duration.ofSeconds(1));
    }

    /** Connection lost, outcome unknown by the SQL standard, ended by an administrator, general error. */
    @ParameterizedTest
    @ValueSource(strings = {"08006", "08007", "40003", "57P01", "HY000"})
    void any_other_commit_that_failed_may_have_happened(String state) throws Exception {
        TransactedConnection connection = connection(Map.of("commit", state));
        assertThatThrownBy(() -> connection.transact(c -> 7)).isInstanceOf(SQLException.class);
    }

    @Test
    void a_statement_that_failed_and_was_rolled_back_has_not_happened() throws Exception {
        TransactedConnection connection = connection(Map.of());
        assertThatThrownBy(() -> connection.transact(c -> {
                    throw new SQLException("duplicate key", "23505");
                }))
                .isInstanceOf(DefiniteFailure.class)
                .hasMessage("23505 duplicate key");
        assertThat(calls).containsExactly("rollback");
    }

    @ParameterizedTest
    @CsvSource({"08006, false", "23505, false", "40001, true"})
    void without_the_rollback_it_depends_on_what_the_database_had_said(String state, boolean definite)
            throws Exception {
        TransactedConnection connection = connection(Map.of("rollback", "08003"));
        assertThatThrownBy(() -> connection.transact(c -> {
                    throw new SQLException("no", state);
                }))
                .isInstanceOf(definite ? DefiniteFailure.class : SQLException.class);
    }

    @Test
    void what_the_work_itself_throws_is_thrown_on() throws Exception {
        TransactedConnection connection = connection(Map.of());
        IOException own = new IOException("changed my mind");
        assertThatThrownBy(() -> connection.transact(c -> {
                    throw own;
                }))
                .isSameAs(own);
        assertThat(calls).containsExactly("rollback");
    }

    @Test
    void a_connection_that_cannot_be_set_up_is_closed() {
        assertThatThrownBy(() -> connection(Map.of("setTransactionIsolation", "0A000")))
                .isInstanceOf(SQLException.class);
        assertThat(calls).endsWith("close");
    }

    @Test
    void postgres_gets_the_isolation_level_in_each_transaction_and_never_for_the_session() throws Exception {
        product = "PostgreSQL";
        TransactedConnection connection = connection(Map.of("setTransactionIsolation", "0A000"));
        connection.transact(c -> calls.add("work"));
        connection.transact(c -> calls.add("work"));
        String set = "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE";
        assertThat(calls).containsExactly(set, "work", "commit", set, "work", "commit");
    }
}
