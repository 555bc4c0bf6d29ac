package dev.faultline.harness.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was measured of a sharded system, in {@code metrics.json}. Times are nanoseconds of the history's clock.
 *
 * @param step the length of one step of the series in {@link Waits} and {@link Shard}
 * @param shards those that the workload used, the busiest first
 * @param placements the shard map over time
 */
public record ShardFigures(
        long step,
        Waits inDoubt,
        Waits blocked,
        List<Shard> shards,
        List<Rebalancing> rebalancings,
        List<Placement> placements) {
    public ShardFigures {
        shards = List.copyOf(shards);
        rebalancings = List.copyOf(rebalancings);
        placements = List.copyOf(placements);
    }

    /**
     * The transactions that nodes reported as in doubt, or as waiting for a lock. A wait lasts from the first sample that
     * lists the transaction to the last, so waits that are shorter than the time between two samples count as 0.
     *
     * @param longestPossible the longest wait if waits also filled the times in which too few nodes answered; null if
     *     such a time never ended
     * @param total the sum over all transactions
     * @param unfinished how many were still in the last sample of some node
     * @param series for each step, the largest number of transactions that waited at once
     */
    public record Waits(
            long longest, @Nullable Long longestPossible, long total, int unfinished, List<Integer> series) {
        public Waits {
            series = List.copyOf(series);
        }
    }

    /**
     * The operations of the load that named a key of one shard. An operation counts toward each shard that it named.
     *
     * @param hottestKey the key that was named most often
     * @param hottestKeyOperations how many operations named it
     * @param series for each step, how many operations began
     * @param unavailable the steps in which an operation failed or was overdue, and none was answered in time
     */
    public record Shard(
            String name,
            long operations,
            Uptime uptime,
            long hottestKey,
            long hottestKeyOperations,
            List<Integer> series,
            List<Integer> unavailable) {
        public Shard {
            series = List.copyOf(series);
            unavailable = List.copyOf(unavailable);
        }
    }

    /**
     * The moves from one change of the set of groups to the next, counted over all keys that the workload used.
     *
     * @param moved a key that moved twice counts twice
     * @param minimum how many moves are needed to give each group as many keys as it had afterwards
     */
    public record Rebalancing(long at, List<String> joined, List<String> left, long keys, long moved, long minimum) {
        public Rebalancing {
            joined = List.copyOf(joined);
            left = List.copyOf(left);
        }
    }

    /** A shard had the positions from {@code first} to {@code last}, both included, on this group for a time. */
    public record Placement(String shard, String group, long first, long last, long since, long until) {}
}
