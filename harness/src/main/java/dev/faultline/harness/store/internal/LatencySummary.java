package dev.faultline.harness.store.internal;

import static java.util.Objects.requireNonNull;

import java.math.BigDecimal;
import java.util.Map;

/**
 * How long clients waited for some operations of the load, in {@code metrics.json}.
 *
 * @param count the number of operations, whether answered or not
 * @param unansweredPercent the share that was refused or has an unknown outcome, by number or by the clients' time,
 *     whichever is higher
 * @param millis by statistic: {@code p95}, {@code p99.9}, {@code max}, {@code mean}. A percentile that falls among the
 *     unanswered operations is left out. With such operations, the mean is a lower bound
 */
public record LatencySummary(long count, double unansweredPercent, Map<String, Double> millis) {
    public static final String MEAN = "mean";
    public static final String MAX = "max";

    /** Without it, rounding could put p95 beyond exactly 95 answers of 100. */
    private static final double ROUNDING = 1e-9;

    public LatencySummary {
        requireNonNull(millis, "millis is missing");
    }

    /** The name of a percentile, where 100 is the maximum. */
    public static String nameOf(double percentile) {
        return percentile == 100
                ? MAX
                : "p" + BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
    }

    /** Whether enough operations were answered for this percentile to have a value. */
    public static boolean isAnswered(double percentile, double unansweredPercent) {
        return unansweredPercent <= (100 - percentile) * (1 + ROUNDING);
    }

    /** The number of operations below which a percentile is merely the maximum. */
    public static long countNeeded(double percentile) {
        return percentile == 100 ? 1 : (long) Math.ceil(100 / (100 - percentile) * (1 - ROUNDING));
    }
}
