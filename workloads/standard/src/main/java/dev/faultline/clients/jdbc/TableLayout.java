package dev.faultline.clients.jdbc;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;

/**
 * Where the keys of transactions are stored. Consecutive keys share a row, one in each column, and consecutive rows go
 * to different tables.
 */
record TableLayout(int tables, int columns) {
    static final TableLayout PLAIN = new TableLayout(1, 1);

    static final Option TABLES =
            Option.oneOf("tables", "the number of tables over which the keys are spread", "1", "2", "3", "4", "5");

    /** MySQL limits a row to 64 kB, which is room for four text columns. */
    static final Option COLUMNS =
            Option.oneOf("columns", "the number of keys that share a row, each in its own column", "1", "2", "3", "4");

    /** Only some workloads declare these options. */
    static TableLayout of(Options options) {
        return new TableLayout(count(options, TABLES), count(options, COLUMNS));
    }

    private static int count(Options options, Option option) {
        return Integer.parseInt(options.all().getOrDefault(option.name(), option.preset()));
    }

    /** The place of one key. */
    record Cell(String table, String column, long id) {}

    Cell cell(String table, String column, long key) {
        long id = Math.floorDiv(key, columns);
        return new Cell(table(table, Math.floorMod(id, tables)), column(column, Math.floorMod(key, columns)), id);
    }

    /** Each layout has its own tables, so that it never uses a table that has too few columns. */
    String table(String name, int index) {
        return equals(PLAIN) ? name : name + "_" + tables + "x" + columns + "_" + index;
    }

    String column(String name, int index) {
        return index == 0 ? name : name + index;
    }
}
