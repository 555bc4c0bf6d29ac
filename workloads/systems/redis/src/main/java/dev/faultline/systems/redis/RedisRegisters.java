package dev.faultline.systems.redis;

import dev.faultline.harness.client.Registers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/** Registers stored as Redis keys, accessed through one server. */
final class RedisRegisters implements Registers {
    /** With this first line a replica, or a server with too few replicas, refuses a script before it has read anything. Redis 7 and later. */
    private static final String WRITES = "#!lua\n";

    private static final String NOT_COMPILED = "ERR Error compiling script";

    private static final String COMPARE_AND_SET = """
        if redis.call('GET', KEYS[1]) == ARGV[1] then
          redis.call('SET', KEYS[1], ARGV[2])
          return 1
        end
        return 0
        """;

    private final RedisConnection connection;
    private boolean takesFirstLine = true;

    RedisRegisters(RedisConnection connection) {
        this.connection = connection;
    }

    @Override
    public @Nullable Long read(String key) throws Exception {
        String value = connection.read(transaction -> transaction.get(name(key)));
        return value == null ? null : Long.valueOf(value);
    }

    @Override
    public void write(String key, long value) throws Exception {
        connection.call(server -> server.set(name(key), Long.toString(value)));
        connection.awaitReplicas();
    }

    @Override
    public void delete(String key) throws Exception {
        connection.call(server -> server.del(name(key)));
        connection.awaitReplicas();
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        Object swapped =
                connection.call(server -> swap(server, name(key), Long.toString(expected), Long.toString(value)));
        if (!Objects.equals(swapped, 1L)) {
            return false;
        }
        connection.awaitReplicas();
        return true;
    }

    /**
     * Redis 6 cannot compile the first line, and so has executed nothing. Without that line a replica would compare with a stale value, and a
     * primary would ignore {@code min-replicas-to-write}. The script therefore goes into a transaction behind a write that changes nothing,
     * for which such servers refuse both.
     */
    private Object swap(Jedis server, String key, String expected, String value) {
        if (takesFirstLine) {
            try {
                return server.eval(WRITES + COMPARE_AND_SET, 1, key, expected, value);
            } catch (JedisDataException e) {
                if (!String.valueOf(e.getMessage()).startsWith(NOT_COMPILED)) {
                    throw e;
                }
                takesFirstLine = false;
            }
        }
        AbstractTransaction transaction = server.multi();
        transaction.setrange(key, 0, "");
        Response<Object> swapped = transaction.eval(COMPARE_AND_SET, 1, key, expected, value);
        transaction.exec();
        return swapped.get();
    }

    @Override
    public void close() {
        connection.close();
    }

    static String name(String key) {
        return "register/" + key;
    }
}
