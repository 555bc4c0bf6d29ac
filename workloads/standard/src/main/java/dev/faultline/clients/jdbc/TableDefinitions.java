package dev.faultline.clients.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables that clients use, defined in portable SQL. The first client to connect creates them. */
final class TableDefinitions {
    static final String REGISTERS = "faultline_registers";
    static final String ELEMENTS = "faultline_elements";
    static final String ROWS = "faultline_rows";
    static final String LISTS = "faultline_lists";
    static final String VALUE = "val";
    static final String LIST = "elements";

    /** The class of SQL states for syntax errors, unknown types included. */
    private static final String BAD_STATEMENT = "42";

    private TableDefinitions() {}

    private record Table(String name, String columns) {

        /**
         * A variant for databases such as Oracle, which have no BIGINT and limit VARCHAR to 4000. The others keep their
         * native integers.
         */
        Table withoutLargeTypes() {
            return new Table(name, columns.replace("BIGINT", "NUMERIC(19)").replace("VARCHAR(8000)", "VARCHAR(4000)"));
        }
    }

    /** In the order of their creation, so all exist if the last one does. */
    private static List<Table> all(TableLayout layout) {
        List<Table> all = new ArrayList<>(List.of(
                new Table(REGISTERS, "name VARCHAR(64) NOT NULL PRIMARY KEY, val BIGINT NOT NULL"),
                new Table(ELEMENTS, "element BIGINT NOT NULL PRIMARY KEY")));
        String text = layout.columns() == 1 ? "VARCHAR(8000)" : "VARCHAR(4000)";
        for (int i = 0; i < layout.tables(); i++) {
            all.add(new Table(layout.table(ROWS, i), columns(layout, VALUE, "BIGINT")));
            all.add(new Table(layout.table(LISTS, i), columns(layout, LIST, text)));
        }
        return all;
    }

    private static String columns(TableLayout layout, String name, String type) {
        String definition = " " + type + (layout.columns() == 1 ? " NOT NULL" : "");
        return IntStream.range(0, layout.columns())
                .mapToObj(i -> layout.column(name, i) + definition)
                .collect(Collectors.joining(", ", "id BIGINT NOT NULL PRIMARY KEY, ", ""));
    }

    /** Creates the missing tables. The connection must be in auto-commit mode. */
    static void makeUnlessThere(Connection connection, TableLayout layout) throws SQLException {
        List<Table> all = all(layout);
        if (exists(connection, all.get(all.size() - 1))) {
            return;
        }
        for (Table table : all) {
            try {
                make(connection, table);
            } catch (SQLException e) {
                if (!String.valueOf(e.getSQLState()).startsWith(BAD_STATEMENT)) {
                    throw e;
                }
                make(connection, table.withoutLargeTypes());
            }
        }
    }

    private static void make(Connection connection, Table table) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + table.name() + " (" + table.columns() + ")");
        } catch (SQLException e) {
            if (!exists(connection, table)) { // another client may have created it meanwhile
                throw e;
            }
        }
    }

    private static boolean exists(Connection connection, Table table) {
        try (Statement statement = connection.createStatement()) {
            return statement.execute("SELECT COUNT(*) FROM " + table.name() + " WHERE 1 = 0");
        } catch (SQLException e) {
            return false; // creating the table will reveal any other problem
        }
    }
}
