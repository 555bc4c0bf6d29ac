package dev.faultline.harness.store;

import java.util.Comparator;
import java.util.List;

/**
 * Which group of nodes owns which keys. A key has a <em>position</em>, which is the key itself or its hash.
 *
 * @param version grows with every change
 * @param groups the groups that are meant to own shards: with one that has just joined, and without one that is leaving
 * @param shards at least one; they are sorted by position
 */
public record ShardMap(long version, List<String> groups, List<Shard> shards) {

    /**
     * The positions from {@code from} up to the next shard's. The first shard also has all lower positions.
     *
     * @param name stays the same when the shard moves to another group
     */
    public record Shard(String name, long from, String group) {}

    public ShardMap {
        if (shards.isEmpty()) {
            throw new IllegalArgumentException("shards: must not be empty");
        }
        groups = List.copyOf(groups);
        shards = shards.stream().sorted(Comparator.comparingLong(Shard::from)).toList();
    }

    /** The shard that has this position. */
    public Shard at(long position) {
        int index = shards.size() - 1;
        while (index > 0 && shards.get(index).from() > position) {
            index--;
        }
        return shards.get(index);
    }
}
