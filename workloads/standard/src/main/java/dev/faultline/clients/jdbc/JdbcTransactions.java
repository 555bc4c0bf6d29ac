package dev.faultline.clients.jdbc;

import dev.faultline.clients.jdbc.TableLayout.Cell;
import dev.faultline.harness.client.Transactions;
import dev.faultline.harness.client.UnreadableData;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Rows and lists in tables. A write creates its row if there is none. Without upserts, the primary key rejects one of
 * two transactions that do so at once. A list is a string to which one statement appends an element.
 */
record JdbcTransactions(TransactedConnection connection, TableLayout layout, Optional<Upsert> upsert)
        implements Transactions {
    private static final String BETWEEN = ",";

    @Override
    public <T> T transact(Body<T> body) throws Exception {
        return connection.transact(c -> body.in(new Steps(c, layout, upsert)));
    }

    private record Steps(Connection connection, TableLayout layout, Optional<Upsert> upsert) implements Transaction {
        /** Takes one statement for each table and column, and so a single one in the plain layout. */
        @Override
        public Map<Long, Long> read(Collection<Long> rows) throws SQLException, UnreadableData {
            Map<String, Map<Long, Long>> keysByQuery = new LinkedHashMap<>();
            for (long row : rows) {
                Cell cell = layout.cell(TableDefinitions.ROWS, TableDefinitions.VALUE, row);
                keysByQuery
                        .computeIfAbsent(
                                "SELECT id, " + cell.column() + " FROM " + cell.table(), any -> new TreeMap<>())
                        .put(cell.id(), row);
            }
            Map<Long, List<Long>> returned = new HashMap<>();
            for (var query : keysByQuery.entrySet()) {
                Map<Long, Long> keys = query.getValue();
                String marks = String.join(", ", Collections.nCopies(keys.size(), "?"));
                List<Map<Long, Long>> found = StatementRunner.select(
                        connection,
                        query.getKey() + " WHERE id IN (" + marks + ")",
                        row -> row.getObject(2) == null
                                ? Map.of()
                                : Map.of(Objects.requireNonNull(keys.get(row.getLong(1))), row.getLong(2)),
                        keys.keySet().toArray());
                found.forEach(one -> one.forEach((key, value) ->
                        returned.computeIfAbsent(key, any -> new ArrayList<>()).add(value)));
            }
            Map<Long, Long> values = new HashMap<>();
            for (var row : returned.entrySet()) {
                values.put(
                        row.getKey(),
                        UnreadableData.singleRow(row.getValue(), row.getKey()).orElseThrow());
            }
            return values;
        }

        @Override
        public void write(long row, long value) throws SQLException {
            store(layout.cell(TableDefinitions.ROWS, TableDefinitions.VALUE, row), "BIGINT", value, "?", value);
        }

        @Override
        public List<Long> list(long list) throws SQLException {
            Cell cell = layout.cell(TableDefinitions.LISTS, TableDefinitions.LIST, list);
            String sql = "SELECT " + cell.column() + " FROM " + cell.table() + " WHERE id = ?";
            return StatementRunner.select(connection, sql, row -> Objects.toString(row.getString(1), ""), cell.id())
                    .stream()
                    .flatMap(elements -> Stream.of(elements.split(BETWEEN)))
                    .filter(element -> !element.isEmpty())
                    .map(Long::valueOf)
                    .toList();
        }

        /** A column is NULL if its row was created for the key of another column. */
        @Override
        public void append(long list, long element) throws SQLException {
            Cell cell = layout.cell(TableDefinitions.LISTS, TableDefinitions.LIST, list);
            String column = upsert.isPresent() ? cell.table() + "." + cell.column() : cell.column();
            String old = layout.columns() == 1 ? column : "COALESCE(" + column + ", '')";
            store(cell, "VARCHAR(20)", Long.toString(element), "{fn CONCAT(" + old + ", ?)}", BETWEEN + element);
        }

        @Override
        public List<Row> rowsByKey(long from, long to) throws SQLException {
            return rowsBetween("id", from, to);
        }

        @Override
        public List<Row> rowsByValue(long from, long to) throws SQLException {
            return rowsBetween(TableDefinitions.VALUE, from, to);
        }

        /** The workloads that query have no options for the layout, so all rows are in one table. */
        private List<Row> rowsBetween(String column, long from, long to) throws SQLException {
            String sql = "SELECT id, " + TableDefinitions.VALUE + " FROM " + TableDefinitions.ROWS + " WHERE " + column
                    + " >= ? AND " + column + " < ?";
            return StatementRunner.select(connection, sql, row -> new Row(row.getLong(1), row.getLong(2)), from, to);
        }

        /** Inserts {@code first}, or sets an existing row to the expression {@code updated} with its parameter. */
        private void store(Cell cell, String type, Object first, String updated, Object parameter) throws SQLException {
            if (upsert.isPresent()) {
                StatementRunner.execute(connection, upsert.get().sql(cell, updated, type), first, cell.id(), parameter);
                return;
            }
            String update = "UPDATE " + cell.table() + " SET " + cell.column() + " = " + updated + " WHERE id = ?";
            if (StatementRunner.execute(connection, update, parameter, cell.id()) == 0) {
                String insert = "INSERT INTO " + cell.table() + " (" + cell.column() + ", id) VALUES (?, ?)";
                StatementRunner.execute(connection, insert, first, cell.id());
            }
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
