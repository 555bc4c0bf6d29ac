package dev.faultline.harness.store;

import static java.util.Objects.requireNonNull;

import dev.faultline.harness.store.internal.LatencySummary;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What clients experienced during the load, weighted by time, in {@code metrics.json}. Final reads are left out.
 *
 * @param slowAfterSeconds an operation that took longer counts as down, even if it succeeded
 * @param run the availability of the whole run
 * @param latencyMillis percentiles over all operations with the weights of {@link Uptime}, by the parts of {@link
 *     MetricsRecord#latencyMillis}. An operation that was refused or timed out lasts until its client was next answered
 * @param levels the availability at each consistency level, where the clients of one run requested different ones
 * @param outageBeforeFaults the longest time in nanoseconds without an acknowledged mutation before the first fault, or in a run that had none
 * @param summaries the latencies for objectives such as {@code p95}, by the same parts; null where an older version wrote the file
 */
public record AvailabilityFigures(
        double slowAfterSeconds,
        Uptime run,
        Map<String, Map<String, Double>> latencyMillis,
        Map<String, Uptime> levels,
        long outageBeforeFaults,
        @Nullable Map<String, LatencySummary> summaries) {
    public AvailabilityFigures {
        requireNonNull(run, "run is missing");
        requireNonNull(latencyMillis, "latencyMillis is missing");
        requireNonNull(levels, "levels are missing");
    }
}
