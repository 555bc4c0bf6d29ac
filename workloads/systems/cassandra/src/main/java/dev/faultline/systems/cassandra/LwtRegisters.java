package dev.faultline.systems.cassandra;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import dev.faultline.harness.client.Registers;
import org.jspecify.annotations.Nullable;

/**
 * Registers that only lightweight transactions change, because a plain write has its own timestamp and would bypass
 * Paxos. An unconditional write therefore gets a condition that does not affect its result.
 */
record LwtRegisters(CassandraSession session) implements Registers {
    private static final String UPDATE = "UPDATE " + Schema.REGISTERS + " SET value = ? WHERE name = ? IF value ";

    @Override
    public @Nullable Long read(String key) throws Exception {
        return LastWriteWinsRegisters.value(session.execute(
                StatementKind.READ, DefaultConsistencyLevel.SERIAL, LastWriteWinsRegisters.reading(key)));
    }

    /** The condition fails only if the register already has this value, which counts as success. */
    @Override
    public void write(String key, long value) throws Exception {
        update("!= ?", key, value, value);
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        return update("= ?", key, expected, value);
    }

    /** Whether the condition held. */
    private boolean update(String condition, String key, long compared, long value) throws Exception {
        return session.execute(
                        StatementKind.TRANSACTION,
                        Level.SERIAL.plain(),
                        SimpleStatement.newInstance(UPDATE + condition, value, key, compared))
                .get(0)
                .getBoolean("[applied]");
    }

    @Override
    public void close() {
        session.close();
    }
}
