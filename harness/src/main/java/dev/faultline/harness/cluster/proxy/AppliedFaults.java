package dev.faultline.harness.cluster.proxy;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The changes that active faults have made to a network, so that they can be made again on a host that replaces another.
 *
 * @param <T> where a change is made: a link, or the name of a node
 */
final class AppliedFaults<T> {
    private record Applied<T>(String kind, Set<T> places, Consumer<Set<T>> change) {}

    private final List<Applied<T>> applied = new ArrayList<>();

    /** Makes a change, which must be one that can be repeated, and remembers it. */
    void apply(String kind, Set<T> places, Consumer<Set<T>> change) {
        synchronized (this) {
            applied.add(new Applied<>(kind, new HashSet<>(places), change));
        }
        change.accept(places);
    }

    synchronized void forget(String kind, Set<T> places) {
        applied.stream()
                .filter(each -> each.kind().equals(kind))
                .forEach(each -> each.places().removeAll(places));
        applied.removeIf(each -> each.places().isEmpty());
    }

    synchronized void forgetAll() {
        applied.clear();
    }

    synchronized void applyAgain(Predicate<T> where) {
        for (Applied<T> each : applied) {
            Set<T> places = each.places().stream().filter(where).collect(Collectors.toSet());
            if (!places.isEmpty()) {
                each.change().accept(places);
            }
        }
    }
}
