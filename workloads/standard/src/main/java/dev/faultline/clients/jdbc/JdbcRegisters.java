package dev.faultline.clients.jdbc;

import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.UnreadableData;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registers as rows of a table, each call a transaction of its own. */
record JdbcRegisters(TransactedConnection connection) implements Registers {
    private static final String READ = "SELECT val FROM " + TableDefinitions.REGISTERS + " WHERE name = ?";
    private static final String CHANGE = "UPDATE " + TableDefinitions.REGISTERS + " SET val = ? WHERE name = ?";
    private static final String COMPARE_AND_SET = CHANGE + " AND val = ?";
    private static final String DELETE = "DELETE FROM " + TableDefinitions.REGISTERS + " WHERE name = ?";
    private static final String MAKE = "INSERT INTO " + TableDefinitions.REGISTERS + " (name, val) VALUES (?, ?)";

    @Override
    public @Nullable Long read(String key) throws Exception {
        List<Long> found = connection.transact(c -> StatementRunner.select(c, READ, row -> row.getLong(1), key));
        return UnreadableData.singleRow(found, key).orElse(null);
    }

    @Override
    public void write(String key, long value) throws Exception {
        connection.transact(c ->
                StatementRunner.execute(c, CHANGE, value, key) > 0 || StatementRunner.execute(c, MAKE, key, value) > 0);
    }

    @Override
    public void delete(String key) throws Exception {
        connection.transact(c -> StatementRunner.execute(c, DELETE, key));
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        return connection.transact(c -> StatementRunner.execute(c, COMPARE_AND_SET, value, key, expected) > 0);
    }

    @Override
    public void close() {
        connection.close();
    }
}
