package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.faultline.harness.client.Sets;
import java.util.Collection;

/** A set whose elements are the rows of one partition. */
record CassandraSets(CassandraSession session, ConsistencyLevel level, TimestampSource stamps) implements Sets {
    private static final int WHOLE = 0;

    @Override
    public void add(long element) throws Exception {
        session.execute(
                StatementKind.WRITE,
                level,
                SimpleStatement.newInstance(
                                "INSERT INTO " + Schema.ELEMENTS + " (whole, element) VALUES (?, ?)", WHOLE, element)
                        .setQueryTimestamp(stamps.next()));
    }

    @Override
    public Collection<Long> read() throws Exception {
        return session
                .execute(
                        StatementKind.READ,
                        level,
                        SimpleStatement.newInstance(
                                "SELECT element FROM " + Schema.ELEMENTS + " WHERE whole = ?", WHOLE))
                .stream()
                .map(row -> row.getLong(0))
                .toList();
    }

    @Override
    public void close() {
        session.close();
    }
}
