package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.faultline.harness.client.Registers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Registers stored as last-write-wins rows. They have no compare-and-set. */
record LastWriteWinsRegisters(CassandraSession session, ConsistencyLevel level, TimestampSource stamps)
        implements Registers {
    static SimpleStatement reading(String key) {
        return SimpleStatement.newInstance("SELECT value FROM " + Schema.REGISTERS + " WHERE name = ?", key);
    }

    static @Nullable Long value(List<Row> rows) {
        return rows.isEmpty() ? null : rows.get(0).getLong(0);
    }

    @Override
    public @Nullable Long read(String key) throws Exception {
        return value(session.execute(StatementKind.READ, level, reading(key)));
    }

    @Override
    public void write(String key, long value) throws Exception {
        session.execute(
                StatementKind.WRITE,
                level,
                SimpleStatement.newInstance(
                                "INSERT INTO " + Schema.REGISTERS + " (name, value) VALUES (?, ?)", key, value)
                        .setQueryTimestamp(stamps.next()));
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) {
        throw new UnsupportedOperationException("only level=serial has compare-and-set");
    }

    @Override
    public void close() {
        session.close();
    }
}
