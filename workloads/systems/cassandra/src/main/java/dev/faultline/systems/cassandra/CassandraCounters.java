package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.faultline.harness.client.Counters;
import java.util.List;

/** Counters stored in Cassandra's counter columns. Adds are not idempotent, so a retried add counts twice. */
record CassandraCounters(CassandraSession session, ConsistencyLevel level) implements Counters {
    @Override
    public void add(String name, long delta) throws Exception {
        session.execute(
                StatementKind.WRITE,
                level,
                SimpleStatement.newInstance(
                        "UPDATE " + Schema.COUNTERS + " SET value = value + ? WHERE name = ?", delta, name));
    }

    @Override
    public long read(String name) throws Exception {
        List<Row> rows = session.execute(
                StatementKind.READ,
                level,
                SimpleStatement.newInstance("SELECT value FROM " + Schema.COUNTERS + " WHERE name = ?", name));
        return rows.isEmpty() ? 0 : rows.get(0).getLong(0);
    }

    @Override
    public void close() {
        session.close();
    }
}
