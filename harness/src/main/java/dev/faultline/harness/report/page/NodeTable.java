package dev.faultline.harness.report.page;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.stored.NodeSamples;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.NodeMetric;
import dev.faultline.harness.store.internal.ServiceNames;
import java.util.List;

/** Shows the mean and maximum of each sampled metric by node. */
final class NodeTable {
    private static final int NODES_MAX = 12;

    private final RunData run;

    NodeTable(RunData run) {
        this.run = run;
    }

    void draw(Html html) {
        List<String> nodes =
                run.nodes().subList(0, Math.min(NODES_MAX, run.nodes().size()));
        html.leaf(
                "p", "Faultline sampled each node about once a second. Each cell shows mean / maximum.", "class", "q");
        html.open("div", "class", "scroll")
                .open("table", "class", "nt")
                .open("thead")
                .open("tr")
                .leaf("th", "metric");
        nodes.forEach(n -> html.leaf("th", run.name(n, 20), "class", "n"));
        html.close().close().open("tbody");
        for (NodeMetric metric : NodeMetric.values()) {
            html.open("tr")
                    .open("td")
                    .leaf("b", unit(metric))
                    .text(" " + metric.meaning())
                    .close();
            nodes.forEach(node -> html.leaf("td", cell(metric, run.observed().of(node, metric)), "class", "n"));
            html.close();
        }
        html.close().close().close();
        if (nodes.size() < run.nodes().size()) {
            html.leaf(
                    "p", "Showing " + Figures.ratio(nodes.size(), run.nodes().size()) + " nodes.", "class", "q small");
        }
    }

    /** Which service each node runs. The stored files use the names of the nodes. */
    void services(Html html) {
        ServiceNames names = run.names();
        html.open("div", "class", "scroll")
                .open("table", "class", "nt")
                .open("thead")
                .open("tr");
        List.of("service", "node", "group", "zone").forEach(column -> html.leaf("th", column));
        html.close().close().open("tbody");
        for (String node : names.nodes()) {
            html.open("tr")
                    .leaf("td", names.of(node))
                    .leaf("td", node)
                    .leaf("td", names.groupOf(node).orElse(Figures.DASH))
                    .leaf("td", names.zoneOf(node).orElse(Figures.DASH))
                    .close();
        }
        html.close().close().close();
    }

    private static String cell(NodeMetric metric, NodeSamples.Points points) {
        double scale = scale(metric);
        return points.size() > 0
                ? Figures.significant(points.mean() * scale) + " / " + Figures.significant(points.max() * scale)
                : metric == NodeMetric.NO_ANSWER ? Figures.DASH : "not measured";
    }

    private static String unit(NodeMetric metric) {
        return switch (metric) {
            case CPU_USER, CPU_SYSTEM -> "cores";
            case MEMORY, RSS, DATA, DISK_FREE -> "MB";
            case PROCESS_READ, PROCESS_WRITTEN, NODE_READ, NODE_WRITTEN, RECEIVED, SENT -> "kB/s";
            case RECEIVED_PACKETS, SENT_PACKETS -> "packets/s";
            case HOST_LOAD -> "load";
            case RESPONSE, NO_ANSWER -> "ms";
        };
    }

    private static double scale(NodeMetric metric) {
        return switch (unit(metric)) {
            case "MB" -> 1e-6;
            case "kB/s" -> 1e-3;
            default -> 1;
        };
    }
}
