package dev.faultline.node.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Round-robin selection in a new random order for each pass (SWIM, section 4.3). Unlike purely random selection, it
 * never makes a node wait longer than two passes.
 */
final class ShuffledRoundRobin {
    private final RandomGenerator random;
    private List<Integer> all = List.of();
    private final List<Integer> left = new ArrayList<>();

    ShuffledRoundRobin(RandomGenerator random) {
        this.random = random;
    }

    /** Replaces the set of nodes. The current pass continues with those that remain in it. */
    void among(List<Integer> nodes) {
        all = List.copyOf(nodes);
        left.retainAll(all);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    int next() {
        if (left.isEmpty()) {
            left.addAll(all);
        }
        return left.remove(random.nextInt(left.size()));
    }
}
