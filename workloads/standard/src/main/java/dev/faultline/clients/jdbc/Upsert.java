package dev.faultline.clients.jdbc;

import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import java.util.Optional;

/** The statement that inserts a row or updates the existing one, in the dialect of a database. */
enum Upsert {
    ON_CONFLICT("INSERT INTO %1$s (%2$s, id) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET %2$s = %3$s"),
    ON_DUPLICATE_KEY("INSERT INTO %1$s (%2$s, id) VALUES (?, ?) ON DUPLICATE KEY UPDATE %2$s = %3$s"),
    MERGE("MERGE INTO %1$s USING (VALUES (CAST(? AS %4$s), CAST(? AS BIGINT))) AS given (v, k) ON id = given.k"
            + " WHEN MATCHED THEN UPDATE SET %2$s = %3$s"
            + " WHEN NOT MATCHED THEN INSERT (%2$s, id) VALUES (given.v, given.k)");

    private static final String NAME = "upsert";

    private final String template;

    Upsert(String template) {
        this.template = template;
    }

    static Option option(boolean byDefault) {
        String meaning = "yes: a write is one INSERT ... ON CONFLICT, ON DUPLICATE KEY or MERGE statement;"
                + " no: an UPDATE, and then an INSERT if there was no row";
        return byDefault ? Option.oneOf(NAME, meaning, "yes", "no") : Option.oneOf(NAME, meaning, "no", "yes");
    }

    /** The dialect for this JDBC URL, or empty if writes are not upserts. */
    static Optional<Upsert> of(Options options, boolean byDefault, String url) {
        if (!options.all().getOrDefault(NAME, option(byDefault).preset()).equals("yes")) {
            return Optional.empty();
        }
        return Optional.of(
                switch (url.split(":", 3)[1]) {
                    case "postgresql", "yugabytedb" -> ON_CONFLICT;
                    case "mysql", "mariadb" -> ON_DUPLICATE_KEY;
                    default -> MERGE;
                });
    }

    /**
     * Its parameters are the value of a new row, the row's ID, and the parameters of {@code updated}.
     *
     * @param updated the expression for the new value of an existing row
     * @param type the SQL type of the column
     */
    String sql(TableLayout.Cell cell, String updated, String type) {
        return template.formatted(cell.table(), cell.column(), updated, type);
    }
}
