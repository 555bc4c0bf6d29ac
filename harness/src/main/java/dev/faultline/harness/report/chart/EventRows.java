package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.store.NodeEvent;
import dev.faultline.harness.store.ScalingFigures;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A row for the pods of each workload with an autoscaler, and one for each reason of Kubernetes events, with a mark for each event. */
record EventRows(List<NodeEvent> events, TimeAxis axis) {
    private static final int ROWS_MAX = 12;
    private static final int MARKS_MAX = 200;

    void draw(Html html) {
        events.stream()
                .filter(EventRows::isCount)
                .map(NodeEvent::node)
                .distinct()
                .limit(ROWS_MAX)
                .forEach(workload -> {
                    Map<String, double[]> lines = new LinkedHashMap<>();
                    lines.put("ready", counts(workload, ScalingFigures.READY));
                    lines.put("wanted by the autoscaler", counts(workload, ScalingFigures.WANTED));
                    new LineRow("pods of " + workload, "The number of pods", axis).draw(html, lines, false);
                });
        Map<String, List<NodeEvent>> byKind = events.stream()
                .filter(event -> !isCount(event))
                .filter(event -> event.time() >= 0 && event.time() < axis.cellsEnd())
                .collect(Collectors.groupingBy(NodeEvent::kind, LinkedHashMap::new, Collectors.toList()));
        if (byKind.isEmpty()) {
            return;
        }
        byKind.entrySet().stream()
                .limit(ROWS_MAX)
                .forEach(row -> row(
                        html,
                        row.getKey().substring(NodeEvent.KUBERNETES.length()),
                        row.getValue().stream()
                                .map(event -> Map.entry(event.time(), String.valueOf(event.detail())))
                                .toList()));
        boolean cut = byKind.size() > ROWS_MAX || byKind.values().stream().anyMatch(row -> row.size() > MARKS_MAX);
        html.open("div", "class", "row").leaf("span", "").open("div", "class", "pk");
        html.leaf(
                "span",
                "Each mark is a Kubernetes event; point at it to read it."
                        + (cut ? " Some are left out here; events.jsonl has all." : ""));
        html.close().close();
    }

    private static boolean isCount(NodeEvent event) {
        return event.kind().equals(ScalingFigures.WANTED) || event.kind().equals(ScalingFigures.READY);
    }

    private double[] counts(String workload, String kind) {
        double[] cells = new double[axis.cells()];
        Arrays.fill(cells, Double.NaN);
        for (NodeEvent event : events) {
            Long pods = event.term();
            if (pods != null
                    && event.kind().equals(kind)
                    && event.node().equals(workload)
                    && event.time() >= 0
                    && event.time() < axis.cellsEnd()) {
                Arrays.fill(cells, axis.cellOf(event.time()), cells.length, (double) pods);
            }
        }
        return cells;
    }

    /** @param events the time and the text of each mark */
    static void row(Html html, String name, List<Map.Entry<Long, String>> events) {
        html.open("div", "class", "row ch al")
                .open("span", "class", "long")
                .leaf("b", Shown.cut(name, 40))
                .close()
                .open("div", "class", "tr");
        events.stream()
                .limit(MARKS_MAX)
                .forEach(event -> html.leaf(
                        "i",
                        "",
                        "class",
                        "at fi ev",
                        "style",
                        TimeAxis.at(event.getKey()),
                        "title",
                        Shown.cut(Figures.momentWithUnit(event.getKey()) + ": " + event.getValue(), 300)));
        html.close().close();
    }
}
