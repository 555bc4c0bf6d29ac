package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.store.NodeEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A row for each reason of Kubernetes events, with a mark for each event. */
record EventRows(List<NodeEvent> events, TimeAxis axis) {
    private static final int ROWS_MAX = 12;
    private static final int MARKS_MAX = 200;

    void draw(Html html) {
        Map<String, List<NodeEvent>> byKind = events.stream()
                .filter(event -> event.time() >= 0 && event.time() < axis.cellsEnd())
                .collect(Collectors.groupingBy(NodeEvent::kind, LinkedHashMap::new, Collectors.toList()));
        if (byKind.isEmpty()) {
            return;
        }
        byKind.entrySet().stream().limit(ROWS_MAX).forEach(row -> row(html, row.getKey(), row.getValue()));
        boolean cut = byKind.size() > ROWS_MAX || byKind.values().stream().anyMatch(row -> row.size() > MARKS_MAX);
        html.open("div", "class", "row").leaf("span", "").open("div", "class", "pk");
        html.leaf(
                "span",
                "Each mark is a Kubernetes event; point at it to read it."
                        + (cut ? " Some are left out here; events.jsonl has all." : ""));
        html.close().close();
    }

    private static void row(Html html, String kind, List<NodeEvent> events) {
        html.open("div", "class", "row ch al")
                .open("span", "class", "long")
                .leaf("b", Shown.cut(kind.substring(NodeEvent.KUBERNETES.length()), 40))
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
                        TimeAxis.at(event.time()),
                        "title",
                        Shown.cut(Figures.momentWithUnit(event.time()) + ": " + event.detail(), 300)));
        html.close().close();
    }
}
