package dev.faultline.clients.jdbc;

import dev.faultline.harness.client.Sets;
import java.util.Collection;

/** A set as a table of its elements. */
record JdbcSets(TransactedConnection connection) implements Sets {
    private static final String ADD = "INSERT INTO " + TableDefinitions.ELEMENTS + " (element) VALUES (?)";
    private static final String READ = "SELECT element FROM " + TableDefinitions.ELEMENTS;

    @Override
    public void add(long element) throws Exception {
        connection.transact(c -> StatementRunner.execute(c, ADD, element));
    }

    @Override
    public Collection<Long> read() throws Exception {
        return connection.transact(c -> StatementRunner.select(c, READ, row -> row.getLong(1)));
    }

    @Override
    public void close() {
        connection.close();
    }
}
