package dev.faultline.checkers.eventual;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How often each anomaly was found, and the first case of each. */
final class LogViolations {
    private final Map<LogAnomaly, Integer> counts = new EnumMap<>(LogAnomaly.class);
    private final Map<LogAnomaly, LogViolation> first = new EnumMap<>(LogAnomaly.class);

    /**
     * Counts an anomaly.
     *
     * @param breach builds the explanation; called only for the first case
     */
    void add(LogAnomaly anomaly, Supplier<LogViolation> breach) {
        if (counts.merge(anomaly, 1, Integer::sum) == 1) {
            first.put(anomaly, breach.get());
        }
    }

    int count(LogAnomaly anomaly) {
        return counts.getOrDefault(anomaly, 0);
    }

    @Nullable
    LogViolation first(LogAnomaly anomaly) {
        return first.get(anomaly);
    }
}
