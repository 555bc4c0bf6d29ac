package dev.faultline.harness.fault.catalogue;

import dev.faultline.harness.time.Dice;
import dev.faultline.harness.time.Seed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Covers every ordered pair of fault shapes, on one node and on two, with chains in which each fault ends one pair and
 * begins the next. Each shape has as many predecessors as successors, as in an Eulerian graph, so the chains cover
 * nearly all pairs without repeating one.
 */
public final class FaultPairs {
    private final List<FaultShape> shapes;
    private final Map<Boolean, Map<FaultShape, Deque<FaultShape>>> left = new LinkedHashMap<>();
    private @Nullable FaultShape last;

    /**
     * @param done whether a pair is already covered
     * @param seed decides the order
     */
    public FaultPairs(List<FaultShape> shapes, Predicate<FaultPair> done, Seed seed) {
        this.shapes = List.copyOf(shapes);
        Dice dice = seed.dice();
        for (boolean disjoint : List.of(false, true)) {
            Map<FaultShape, Deque<FaultShape>> followers = new LinkedHashMap<>();
            for (FaultShape first : dice.shuffled(this.shapes)) {
                followers.put(
                        first,
                        new ArrayDeque<>(dice.shuffled(this.shapes).stream()
                                .filter(second -> !done.test(pair(first, second, disjoint)))
                                .toList()));
            }
            left.put(disjoint, followers);
        }
    }

    private static FaultPair pair(FaultShape first, FaultShape second, boolean disjoint) {
        return new FaultPair(first.name(), second.name(), disjoint);
    }

    /** The total number of pairs. */
    public int total() {
        return 2 * shapes.size() * shapes.size();
    }

    /** The number of pairs that no chain has covered yet. */
    public int left() {
        return left.values().stream()
                .flatMap(followers -> followers.values().stream())
                .mapToInt(Deque::size)
                .sum();
    }

    /** The next chain, with at most {@code pairsMax} pairs; empty once all pairs are covered. */
    public Optional<FaultChain> next(int pairsMax) {
        for (Map.Entry<Boolean, Map<FaultShape, Deque<FaultShape>>> entry : left.entrySet()) {
            List<FaultShape> chain = chain(entry.getValue(), pairsMax);
            if (!chain.isEmpty()) {
                return Optional.of(new FaultChain(chain, entry.getKey()));
            }
        }
        return Optional.empty();
    }

    private List<FaultShape> chain(Map<FaultShape, Deque<FaultShape>> followers, int pairsMax) {
        List<FaultShape> chain = new ArrayList<>();
        FaultShape at = last != null && hasMore(followers, last) ? last : busiest(followers);
        while (at != null) {
            chain.add(at);
            last = at;
            FaultShape next = chain.size() > pairsMax
                    ? null
                    : followers.getOrDefault(at, new ArrayDeque<>()).poll();
            // At a dead end, repeat a covered pair to reach a shape that still has uncovered successors.
            at = next != null || chain.size() >= pairsMax ? next : busiest(followers);
        }
        return chain;
    }

    private static boolean hasMore(Map<FaultShape, Deque<FaultShape>> followers, FaultShape shape) {
        return !followers.getOrDefault(shape, new ArrayDeque<>()).isEmpty();
    }

    /** The shape with the most uncovered successors; null if all pairs are covered. */
    private static @Nullable FaultShape busiest(Map<FaultShape, Deque<FaultShape>> followers) {
        return followers.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .max(Comparator.comparingInt(entry -> entry.getValue().size()))
                .map(Map.Entry::getKey)
                .orElse(null);
    }
}
