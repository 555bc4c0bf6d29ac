package dev.faultline.systems.redis;

import dev.faultline.harness.client.Sets;
import java.util.Collection;

/** A Redis set, accessed through one server. */
record RedisSets(RedisConnection connection) implements Sets {
    private static final String KEY = "set";

    @Override
    public void add(long element) throws Exception {
        connection.call(server -> server.sadd(KEY, Long.toString(element)));
        connection.awaitReplicas();
    }

    @Override
    public Collection<Long> read() throws Exception {
        return connection.read(transaction -> transaction.smembers(KEY)).stream()
                .map(Long::valueOf)
                .toList();
    }

    @Override
    public void close() {
        connection.close();
    }
}
