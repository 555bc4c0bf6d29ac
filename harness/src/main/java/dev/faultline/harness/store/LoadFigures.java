package dev.faultline.harness.store;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How work was spread over the nodes, in {@code metrics.json}.
 *
 * @param done the number of tasks that each node completed, including nodes with 0
 * @param takeovers the reassignments of tasks from nodes that a fault targeted
 */
public record LoadFigures(SortedMap<String, Long> done, List<Takeover> takeovers) {
    public LoadFigures {
        done = done == null ? new TreeMap<>() : new TreeMap<>(done);
        takeovers = takeovers == null ? List.of() : List.copyOf(takeovers);
    }

    /**
     * The reassignment of one node's tasks to other nodes.
     *
     * @param fault the fault that targeted the node
     * @param tasks the number of reassignments; a task can count more than once
     * @param first the time from when the fault took effect until the first reassignment; null if there was none
     * @param last the same for the last reassignment
     */
    public record Takeover(
            String fault,
            String node,
            long tasks,
            @Nullable Long first,
            @Nullable Long last) {}

    /** Jain's fairness index: 1 if all nodes did equal work, 1/n if one did everything, null if no task was done. */
    public @Nullable Double fairness() {
        double sum = done.values().stream().mapToDouble(tasks -> tasks).sum();
        double squares = done.values().stream()
                .mapToDouble(tasks -> (double) tasks * tasks)
                .sum();
        return squares == 0 ? null : Double.valueOf(sum * sum / (done.size() * squares));
    }

    /** The busiest node's task count divided by the mean; null if no task was done. */
    public @Nullable Double maxOverMean() {
        double sum = done.values().stream().mapToDouble(tasks -> tasks).sum();
        double max = done.values().stream().mapToDouble(tasks -> tasks).max().orElse(0);
        return sum == 0 ? null : Double.valueOf(max * done.size() / sum);
    }
}
