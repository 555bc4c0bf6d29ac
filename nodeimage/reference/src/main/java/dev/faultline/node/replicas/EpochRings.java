package dev.faultline.node.replicas;

import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** The hash rings of an epoch and of the previous one. */
final class EpochRings {
    private final int copies;
    private final Ring now;
    private final Ring before;

    EpochRings(Epoch epoch, int copies) {
        this.copies = copies;
        this.now = new Ring(epoch.nodes());
        this.before = new Ring(epoch.before());
    }

    /** A key's preference list over all members. */
    List<Integer> preference(String key) {
        return now.first(now.size(), Ring.hash(key));
    }

    List<Integer> owners(String key) {
        return now.first(copies, Ring.hash(key));
    }

    List<Integer> ownersBefore(String key) {
        return before.first(copies, Ring.hash(key));
    }

    /** Whether the predicate holds for the current and previous owners of every position on the ring. */
    boolean everywhere(BiPredicate<List<Integer>, List<Integer>> so) {
        return everywhere(now.places(), so) && everywhere(before.places(), so);
    }

    private boolean everywhere(long[] places, BiPredicate<List<Integer>, List<Integer>> so) {
        for (long place : places) {
            if (!so.test(now.first(copies, place), before.first(copies, place))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether these nodes intersect every quorum of the owners at this level. It never requires more than a majority,
     * because lower levels give no guarantee, and must not keep a dead node in the ring forever.
     */
    static boolean meet(Set<Integer> nodes, List<Integer> owners, ReplicaOptions.Level level) {
        int all = owners.size();
        long there = owners.stream().filter(nodes::contains).count();
        return all == 0 || there >= Math.min(all - level.of(all) + 1, all / 2 + 1);
    }
}
