package dev.faultline.systems.redis;

import dev.faultline.harness.client.Registers;
import org.jspecify.annotations.Nullable;

/** Registers as keys of a cluster, where only primaries answer. */
record ClusterRegisters(SlotRouter router) implements Registers {
    @Override
    public @Nullable Long read(String key) throws Exception {
        String tag = tag(key);
        String value = router.send(tag, to -> to.call(server -> server.get(RedisRegisters.name(tag + key))));
        return value == null ? null : Long.valueOf(value);
    }

    @Override
    public void write(String key, long value) throws Exception {
        String tag = tag(key);
        router.send(tag, to -> {
            new RedisRegisters(to).write(tag + key, value);
            return true;
        });
    }

    @Override
    public boolean compareAndSet(String key, long expected, long value) throws Exception {
        String tag = tag(key);
        return router.send(tag, to -> new RedisRegisters(to).compareAndSet(tag + key, expected, value));
    }

    /** Key 0, the only one of a short run, lies in the first shard: that is the one whose primary counts as the leader. */
    static String tag(String key) {
        return UsedHashSlots.tag((long) key.hashCode() - "0".hashCode());
    }

    @Override
    public void close() {
        router.close();
    }
}
