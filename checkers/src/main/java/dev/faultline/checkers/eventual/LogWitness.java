package dev.faultline.checkers.eventual;

import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Witness;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Explains the most severe log anomaly in detail, and summarizes the first case of each other one. */
final class LogWitness implements Witness {
    private final LogViolations breaches;
    private final List<LogAnomaly> found;
    private final List<LogViolation> first;

    /**
     * Creates a witness.
     *
     * @param found the anomalies, most severe first; never empty
     */
    LogWitness(LogViolations breaches, List<LogAnomaly> found) {
        this.breaches = breaches;
        this.found = found;
        this.first = found.stream()
                .map(anomaly -> Objects.requireNonNull(breaches.first(anomaly)))
                .toList();
    }

    @Override
    public String summary() {
        List<String> more = new ArrayList<>();
        for (LogAnomaly anomaly : found) {
            if (breaches.count(anomaly) > 1 || anomaly != found.get(0)) {
                more.add(String.format(Locale.ROOT, "%s: %,d", anomaly.many(), breaches.count(anomaly)));
            }
        }
        return first.get(0).summary() + (more.isEmpty() ? "" : " (" + String.join(", ", more) + ")");
    }

    @Override
    public List<String> story() {
        List<String> lines = new ArrayList<>(first.get(0).why());
        first.subList(1, first.size()).forEach(breach -> lines.add("also " + breach.summary()));
        return lines;
    }

    @Override
    public List<Cited> cited() {
        return first.stream().flatMap(breach -> breach.cited().stream()).toList();
    }

    @Override
    public Map<String, Object> toData() {
        Map<String, Object> data = new LinkedHashMap<>();
        for (int i = 0; i < found.size(); i++) {
            data.put(
                    found.get(i).word(),
                    Map.of(
                            "count",
                            breaches.count(found.get(i)),
                            "first",
                            first.get(i).summary()));
        }
        return data;
    }

    @Override
    public String toString() {
        return summary() + story().stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }
}
