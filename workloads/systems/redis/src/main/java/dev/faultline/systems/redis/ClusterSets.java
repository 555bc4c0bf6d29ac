package dev.faultline.systems.redis;

import dev.faultline.harness.client.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A set split into two keys per used slot, so that every shard has some keys and a slot can be half migrated. A read
 * fetches the keys one by one, and so includes every element that existed when it began.
 */
record ClusterSets(SlotRouter router) implements Sets {
    private static final int PARTS = 2 * UsedHashSlots.USED;

    @Override
    public void add(long element) throws Exception {
        int part = Math.floorMod(element, PARTS);
        router.send(UsedHashSlots.tag(part), to -> {
            to.call(server -> server.sadd(key(part), Long.toString(element)));
            to.awaitReplicas();
            return true;
        });
    }

    @Override
    public Collection<Long> read() throws Exception {
        List<Long> elements = new ArrayList<>();
        for (int part = 0; part < PARTS; part++) {
            String key = key(part);
            router.send(UsedHashSlots.tag(part), to -> to.call(server -> server.smembers(key)))
                    .forEach(element -> elements.add(Long.valueOf(element)));
        }
        return elements;
    }

    private static String key(int part) {
        return "set/" + UsedHashSlots.tag(part) + part;
    }

    @Override
    public void close() {
        router.close();
    }
}
