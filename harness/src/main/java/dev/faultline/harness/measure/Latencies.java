package dev.faultline.harness.measure;

import java.util.LinkedHashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Collects weighted latencies into a row of {@code metrics.json}. */
final class Latencies {
    private static final long HIGHEST_NANOS = 3_600_000_000_000L;

    private final Histogram histogram = new Histogram(HIGHEST_NANOS, 3);
    private long count;

    void add(long nanos, long weight) {
        histogram.recordValueWithCount(Math.min(nanos, HIGHEST_NANOS), weight);
        count++;
    }

    double millisAt(double percentile) {
        return histogram.getValueAtPercentile(percentile) / 1e6;
    }

    double meanMillis() {
        return histogram.getMean() / 1e6;
    }

    /** In milliseconds; empty when nothing was added. */
    Map<String, Double> row() {
        Map<String, Double> row = new LinkedHashMap<>();
        if (count > 0) {
            row.put("count", (double) count);
            for (double percentile : new double[] {50, 90, 99, 99.9}) {
                row.put("p" + percentile, millisAt(percentile));
            }
            row.put("max", histogram.getMaxValue() / 1e6);
        }
        return row;
    }
}
