package dev.faultline.systems.redis;

import java.util.List;
import java.util.stream.IntStream;
import redis.clients.jedis.util.JedisClusterCRC16;

/**
 * The hash slots that clients use. Hash tags confine all keys to a few slots, so that every migrated slot is under
 * load. The slots are evenly spaced, and each shard starts with at least one.
 */
final class UsedHashSlots {
    static final int ALL = 16_384;
    static final int USED = 9;

    private static final List<String> TAGS =
            used().stream().map(UsedHashSlots::tagOf).toList();

    private UsedHashSlots() {}

    static List<Integer> used() {
        return IntStream.range(0, USED)
                .mapToObj(i -> first(2 * i + 1, 2 * USED))
                .toList();
    }

    /** The first slot of a range, when all slots are divided into {@code ranges} equal ranges. */
    static int first(int range, int ranges) {
        return range * ALL / ranges;
    }

    /** The hash tag of a used slot, selected by {@code number} modulo the number of used slots. */
    static String tag(long number) {
        return TAGS.get(Math.floorMod(number, USED));
    }

    private static String tagOf(int slot) {
        int word = 0;
        while (JedisClusterCRC16.getSlot(Integer.toString(word)) != slot) {
            word++;
        }
        return "{" + word + "}";
    }
}
