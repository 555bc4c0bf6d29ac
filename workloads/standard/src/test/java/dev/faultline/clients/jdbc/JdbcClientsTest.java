package dev.faultline.clients.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.clients.Loopback;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.Sets;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.option.Options;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On H2, a database in this JVM. */
class JdbcClientsTest {
    private static final String URL = "jdbc:h2:mem:clients";
    private static final Node NODE = Loopback.node("n1", 1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final JdbcClients clients = new JdbcClients(node -> URL);
    private final Options options = Options.resolve(List.of(Isolation.option()), Map.of());
    private Connection keepsItThere;

    @BeforeEach
    void open() throws SQLException {
        keepsItThere = DriverManager.getConnection(URL);
    }

    @AfterEach
    void close() throws SQLException {
        keepsItThere.close();
    }

    @Test
    void registers_are_read_written_compared_and_set() throws Exception {
        try (Registers one = clients.registers(NODE, options, TIMEOUT);
                Registers other = clients.registers(NODE, options, TIMEOUT)) {
            assertThat(one.read("1")).isNull();
            assertThat(one.compareAndSet("1", 5, 6)).isFalse();
            one.write("1", 5);
            one.write("2", 9);
            assertThat(other.compareAndSet("1", 5, 6)).isTrue();
            assertThat(other.compareAndSet("1", 5, 7)).isFalse();
            assertThat(one.read("1")).isEqualTo(6);
            other.write("1", 8);
            assertThat(one.read("1")).isEqualTo(8);
            assertThat(one.read("2")).isEqualTo(9);
        }
    }

    @Test
    void a_replica_is_asked_nothing_where_only_the_primary_is_to_be() throws Exception {
        try (Sets primary =
                        new JdbcClients(node -> URL, new Demarcation("SELECT FALSE", 5)).sets(NODE, options, TIMEOUT);
                Sets replica =
                        new JdbcClients(node -> URL, new Demarcation("SELECT TRUE", 0)).sets(NODE, options, TIMEOUT);
                Sets any = clients.sets(NODE, options, TIMEOUT)) {
            primary.add(3);
            assertThatThrownBy(() -> replica.add(4)).isInstanceOf(DefiniteFailure.class);
            assertThatThrownBy(replica::read).hasMessageContaining("this is a replica");
            assertThat(any.read()).containsExactly(3L);
        }
    }

    @Test
    void a_set_has_each_element_once() throws Exception {
        try (Sets set = clients.sets(NODE, options, TIMEOUT)) {
            set.add(3);
            set.add(4);
            assertThatThrownBy(() -> set.add(3)).isInstanceOf(DefiniteFailure.class);
            assertThat(set.read()).containsExactlyInAnyOrder(3L, 4L);
        }
    }

    @Test
    void transactions_change_all_or_nothing() throws Exception {
        try (Transactions transactions = clients.transactions(NODE, options, TIMEOUT)) {
            transactions.transact(t -> {
                t.write(1, 10);
                t.write(2, 20);
                t.append(7, 100);
                t.append(7, 101);
                return t.read(List.of());
            });
            assertThatThrownBy(() -> transactions.transact(t -> {
                        t.write(1, 11);
                        t.append(7, 102);
                        throw new DefiniteFailure("no");
                    }))
                    .isInstanceOf(DefiniteFailure.class);
            assertThat(transactions.<Map<Long, Long>>transact(t -> t.read(List.of(1L, 2L, 3L))))
                    .isEqualTo(Map.of(1L, 10L, 2L, 20L));
            assertThat(transactions.<List<Long>>transact(t -> t.list(7))).containsExactly(100L, 101L);
            assertThat(transactions.<List<Long>>transact(t -> t.list(8))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"no,3,1", "yes,1,1", "no,1,3", "yes,2,2"})
    void keys_stay_apart_in_every_layout(String upsert, int tables, int columns) throws Exception {
        Options chosen =
                options.with("upsert", upsert).with("tables", "" + tables).with("columns", "" + columns);
        try (Transactions transactions = clients.transactions(NODE, chosen, TIMEOUT)) {
            for (long key : List.of(1L, 0L, 2L, 5L, 1L, 0L)) {
                transactions.transact(t -> {
                    t.write(key, t.read(List.of(key)).getOrDefault(key, 10 * key) + 1);
                    t.append(key, key + t.list(key).size());
                    return key;
                });
            }

            assertThat(transactions.<Map<Long, Long>>transact(t -> t.read(List.of(0L, 1L, 2L, 3L, 4L, 5L))))
                    .isEqualTo(Map.of(0L, 2L, 1L, 12L, 2L, 21L, 5L, 51L));
            assertThat(transactions.<String>transact(t -> "" + t.list(0) + t.list(1) + t.list(2) + t.list(3)))
                    .isEqualTo("[0, 1][1, 2][2][]");
        }
        String first = new TableLayout(tables, columns).table(TableDefinitions.LISTS, 0);
        assertThat(StatementRunner.select(keepsItThere, "SELECT id FROM " + first, row -> row.getLong(1)))
                .as("the rows of the first table")
                .hasSize(tables * columns == 1 ? 4 : tables == 3 ? 1 : 2);
    }

    @Test
    void whoever_comes_first_makes_the_tables_and_nobody_trips_over_them() {
        List<String> failures = IntStream.range(0, 8)
                .parallel()
                .mapToObj(i -> {
                    try (Sets set = clients.sets(NODE, options, TIMEOUT)) {
                        set.add(i);
                        return "";
                    } catch (Exception e) {
                        return e.toString();
                    }
                })
                .toList();
        assertThat(failures).containsOnly("");
    }

    @Test
    void a_database_without_bigint_and_long_varchar_gets_tables_of_other_types() throws Exception {
        TableDefinitions.makeUnlessThere(
                proxy(Connection.class, (connection, creation, none) -> {
                    Statement h2 = keepsItThere.createStatement();
                    return proxy(Statement.class, (statement, method, arguments) -> {
                        if (!method.getName().equals("execute")) {
                            return method.invoke(h2, arguments);
                        }
                        String sql = (String) arguments[0];
                        if (sql.contains("BIGINT") || sql.contains("(8000)")) {
                            throw new SQLException("invalid datatype", "42000");
                        }
                        return h2.execute(sql);
                    });
                }),
                TableLayout.PLAIN);

        registers_are_read_written_compared_and_set();
        transactions_change_all_or_nothing();
        try (Sets set = clients.sets(NODE, options, TIMEOUT)) {
            set.add(Long.MAX_VALUE);
            assertThat(set.read()).containsExactly(Long.MAX_VALUE);
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(
                Proxy.newProxyInstance(JdbcClientsTest.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    @Test
    void how_long_a_connection_may_take_is_told_in_the_words_of_the_driver() {
        Duration timeout = Duration.ofMillis(1500);
        assertThat(JdbcClients.timeLimits("jdbc:postgresql://n1/db", timeout))
                .isEqualTo(Map.of("connectTimeout", "2", "loginTimeout", "2"));
        assertThat(JdbcClients.timeLimits("jdbc:mariadb://n1/db", timeout)).isEqualTo(Map.of("connectTimeout", "1500"));
        assertThat(JdbcClients.timeLimits("jdbc:h2:mem:x", timeout)).isEmpty();
    }
}
