package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.store.AvailabilityFigures;
import dev.faultline.harness.store.MetricsRecord;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The latency of operations, split by reads and writes and by whether a fault was active. Old runs measured only the
 * successful ones.
 */
final class LatencyTable {
    private static final Map<String, String> COLUMNS = columns();
    private static final Map<String, String> ROWS = rows();

    private final MetricsRecord metrics;

    LatencyTable(MetricsRecord metrics) {
        this.metrics = metrics;
    }

    private static Map<String, String> columns() {
        Map<String, String> columns = new LinkedHashMap<>();
        columns.put("p50.0", "p50");
        columns.put("p90.0", "p90");
        columns.put("p99.0", "p99");
        columns.put("max", "slowest");
        return columns;
    }

    private static Map<String, String> rows() {
        Map<String, String> rows = new LinkedHashMap<>();
        rows.put(MetricsRecord.ALL, "all");
        rows.put(MetricsRecord.READS, "reads");
        rows.put(MetricsRecord.MUTATIONS, "writes");
        rows.put(MetricsRecord.INSIDE_FAULTS, "during faults");
        rows.put(MetricsRecord.OUTSIDE_FAULTS, "outside faults");
        return rows;
    }

    void draw(Html html) {
        AvailabilityFigures availability = metrics.availability();
        if (availability != null && !availability.latencyMillis().isEmpty()) {
            table(html, "Latency of all operations of the load", availability.latencyMillis());
            html.leaf(
                    "p",
                    "A client sends nothing while it waits, so slow periods contain few operations. To make up for this, Faultline weights each operation by the time until its client sent the next one. An operation that was refused or timed out counts as lasting until its client next got an answer. metrics.json also has the latencies of successful operations alone.",
                    "class",
                    "q small");
        } else {
            table(html, "Latency of successful operations", metrics.latencyMillis());
        }
    }

    /** Draws nothing where no operation was measured. */
    private static void table(Html html, String title, Map<String, Map<String, Double>> parts) {
        if (parts.getOrDefault(MetricsRecord.ALL, Map.of()).isEmpty()) {
            return;
        }
        html.leaf("h3", title, "class", "gap-t");
        html.open("table", "class", "lt").open("thead").open("tr").leaf("th", "operations");
        html.leaf("th", "count", "class", "n");
        COLUMNS.values().forEach(column -> html.leaf("th", column, "class", "n"));
        html.close().close().open("tbody");
        ROWS.forEach((part, name) -> row(html, name, parts.getOrDefault(part, Map.of())));
        html.close().close();
    }

    private static void row(Html html, String name, Map<String, Double> row) {
        Double count = row.get("count");
        if (count == null) {
            return;
        }
        html.open("tr").open("td").leaf("b", name).close();
        html.leaf("td", Figures.count(count.longValue()), "class", "n");
        COLUMNS.forEach((key, column) -> html.leaf("td", millis(row.get(key)), "class", "n"));
        html.close();
    }

    private static String millis(@Nullable Double millis) {
        return millis == null ? Figures.DASH : Figures.duration(Math.round(millis * 1e6));
    }
}
