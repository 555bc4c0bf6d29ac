package dev.faultline.harness.report.chart;

import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.stored.LogLine;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.report.stored.ViolatingCalls;
import dev.faultline.harness.store.BackupFigures;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.RoleChange;
import dev.faultline.harness.store.internal.RequestCount;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The timeline section. Faults, violations, latency, rates, nodes and resources are rows of one grid, so that they
 * share an axis and a cursor.
 */
public final class TimeStack {
    private static final int MOST_BANDS = 400;
    private static final int MOST_NAMED = 4;

    private final RunData run;
    private final CellCounts tally;
    private final TimeAxis axis;
    private final List<FaultSpan> faults;
    private final List<Long> violations;

    public TimeStack(RunData run, CellCounts tally, List<FaultSpan> faults) {
        this.run = run;
        this.tally = tally;
        this.axis = tally.axis;
        this.faults = faults;
        this.violations = ViolatingCalls.times(run);
    }

    public void draw(Html html) {
        html.open("section", "id", "timeline").leaf("h2", "Timeline");
        html.leaf(
                "p",
                "All rows share one time axis, in steps of " + Figures.duration(axis.cell()) + ". "
                        + (faults.isEmpty()
                                ? "No fault was injected."
                                : "Shading marks an active fault. Hatching marks the parts of a fault in which no measurement proves its effect.")
                        + (faults.size() > MOST_BANDS ? " Only the first " + MOST_BANDS + " faults are shown." : "")
                        + (violations.isEmpty()
                                ? ""
                                : " The dashed line marks the violation at " + Figures.momentWithUnit(violations.get(0))
                                        + "."));
        html.open("div", "class", "stack", "id", "stack", "style", axis.style());
        html.leaf(
                "div",
                "Point at the chart to see values, and click to pin the cursor. Keys: ← → (Shift: 1 s), Home, End, f (next fault), v (violation), Esc.",
                "class",
                "now",
                "tabindex",
                "0",
                "role",
                "slider",
                "aria-label",
                "Time cursor",
                "aria-valuemin",
                "0",
                "aria-valuemax",
                TimeAxis.seconds(axis.end()),
                "aria-valuenow",
                "0");
        html.open("div", "class", "plot");
        bands(html);
        axisRow(html);
        new FaultLabels(faults, axis).draw(html);
        backupRow(html);
        violationRow(html);
        new CheckRows(run.observed(), axis).draw(html);
        fatalRow(html);
        new LatencyRow(run, tally).draw(html);
        loadRow(html);
        new RateRow("reads", tally.reads, axis, noReads()).draw(html, loadEnd());
        new RateRow("writes", tally.mutations, axis, "none").draw(html, loadEnd());
        run.metrics().balancing().forEach(group -> group.replicas().forEach(each -> requestRow(html, each.node())));
        Optional.ofNullable(run.metrics().shards()).ifPresent(shards -> new ShardRows(shards, axis).draw(html));
        run.observed().monitored().alerts().ifPresent(alerts -> {
            new AlertRows(alerts, axis).draw(html);
            new SeriesRows(alerts.prometheus().plots(), run.observed().monitored(), axis).draw(html);
        });
        new EventRows(run.observed().kubernetesEvents(), axis).draw(html);
        int emphasised = emphasised(run);
        new NodeRows(run, tally, faults, emphasised).draw(html);
        new MetricRows(run, axis, emphasised).draw(html);
        axisRow(html);
        html.open("div", "class", "under");
        if (!violations.isEmpty()) {
            html.leaf("i", "", "class", "at vline", "style", TimeAxis.at(violations.get(0)));
        }
        html.leaf("i", "", "class", "at cur").close();
        html.close();
        new Legend(tally, run.observed(), faults).draw(html);
        html.close();
        new LatencyTable(run.metrics()).draw(html);
        html.close();
    }

    private void fatalRow(Html html) {
        List<Map.Entry<Long, String>> marks = run.excerpt().lines().stream()
                .filter(line -> line.is(LogLine.Mark.QUOTED) && line.at() >= 0)
                .map(line -> Map.entry(
                        Math.min(line.at(), axis.end()),
                        run.name(line.source(), 20) + ": "
                                + line.text().lines().findFirst().orElse("")))
                .toList();
        if (!marks.isEmpty()) {
            EventRows.row(html, "fatal log lines", marks);
        }
    }

    /**
     * The index of the initially highlighted node: the node of the violation, else the first leader, else the first
     * node.
     */
    static int emphasised(RunData run) {
        List<String> nodes = run.nodes();
        String wanted = ViolatingCalls.calls(run).stream()
                .min(Comparator.comparingLong(i -> run.calls().completedAt(i)))
                .map(i -> run.calls().nodes().get(run.calls().node(i)))
                .orElseGet(() -> nodes.stream()
                        .filter(n -> run.observed().roles(n).stream()
                                .anyMatch(r -> r.role().equals(RoleChange.LEADER)))
                        .min(Comparator.comparingLong(n -> run.observed().roles(n).stream()
                                .filter(r -> r.role().equals(RoleChange.LEADER))
                                .mapToLong(RoleChange::at)
                                .min()
                                .orElse(Long.MAX_VALUE)))
                        .orElse(""));
        int number = nodes.indexOf(wanted);
        return number >= 0 && number < MetricRows.MOST_NODES ? number : 0;
    }

    /** Only a run with a changing rate or an open loop has this row. */
    private void loadRow(Html html) {
        RateFigures rate = run.metrics().rate();
        RateFigures.Series series = rate == null ? null : rate.series();
        if (series != null) {
            Map<String, double[]> lines = new LinkedHashMap<>();
            lines.put("goodput (answered in time)", cells(series.goodput(), series.stepNanos()));
            lines.put("offered", cells(series.offered(), series.stepNanos()));
            new LineRow("load, op/s", "Requests a second", axis).draw(html, lines, false);
        }
    }

    private double[] cells(List<Double> steps, long stepNanos) {
        return IntStream.range(0, axis.cells())
                .mapToLong(cell -> (cell * axis.cell() + axis.cell() / 2) / Math.max(1, stepNanos))
                .mapToDouble(step -> step < steps.size() ? steps.get((int) step) : Double.NaN)
                .toArray();
    }

    /** The requests that a balancer sent to a replica, without its health checks. */
    private void requestRow(Html html, String node) {
        int[][] counts = new int[Outcome.values().length][axis.cells()];
        for (RequestCount count : run.observed().requests(node)) {
            // A step of the counter may span several cells, so its requests are spread over it.
            for (long i = 0; count.at() >= 0 && i < count.requests(); i++) {
                long at = count.at() + RequestCount.STEP_NANOS * i / count.requests();
                counts[Outcome.OK.ordinal()][axis.cellOf(at)]++;
            }
        }
        new RateRow("to " + run.names().of(node), counts, axis, "no requests").draw(html, loadEnd());
    }

    /** Transactions and queues have no function that only reads: a plain "none" would look like an outage. */
    private String noReads() {
        boolean[] reading = run.calls().reading();
        for (boolean reads : reading) {
            if (reads) {
                return "none";
            }
        }
        return reading.length == 0 ? "none" : "this workload has no read-only operations";
    }

    private void bands(Html html) {
        html.open("div", "class", "under");
        for (FaultSpan fault : faults.subList(0, Math.min(MOST_BANDS, faults.size()))) {
            band(html, "band mg", fault.from(), fault.provedFrom());
            band(html, "band", fault.provedFrom(), fault.provedTo());
            band(html, "band mg", fault.provedTo(), fault.to());
        }
        long limit = loadEnd();
        if (limit < axis.end()) {
            html.leaf("i", "", "class", "at end", "style", TimeAxis.at(limit));
        }
        html.close();
    }

    /** A run whose time limit was not recorded counts as load throughout. */
    private long loadEnd() {
        long limit = (long) (run.load().extend(run.test()).timeLimitSeconds() * 1e9);
        return limit > 0 ? limit : axis.cellsEnd();
    }

    private static void band(Html html, String cssClass, long from, long to) {
        if (from < to) {
            html.leaf("i", "", "class", "at to " + cssClass, "style", TimeAxis.at(from, to));
        }
    }

    private void axisRow(Html html) {
        html.open("div", "class", "row").leaf("span", "").open("div", "class", "ax");
        long mark = violations.isEmpty() ? -1 : violations.get(0);
        for (long tick : axis.ticks()) {
            if (mark < 0 || Math.abs(tick - mark) > axis.cellsEnd() / 16) {
                html.leaf(
                        "span",
                        TimeAxis.seconds(tick) + (tick == 0 ? "\u00a0s" : ""),
                        "class",
                        mark >= 0 && Math.abs(tick - mark) < axis.cellsEnd() / 6 ? "at near" : "at",
                        "style",
                        TimeAxis.at(tick));
            }
        }
        if (mark >= 0) {
            html.leaf("span", "✕ " + Figures.moment(mark), "class", "at bad", "style", TimeAxis.at(mark));
        }
        html.close().close();
    }

    private void backupRow(Html html) {
        BackupFigures backup = run.metrics().backup();
        if (backup != null && backup.began() < axis.cellsEnd()) {
            String span = TimeAxis.at(backup.began(), Math.min(backup.ended(), axis.cellsEnd()));
            html.open("div", "class", "row ch al")
                    .open("span")
                    .leaf("b", "backup")
                    .close();
            html.open("div", "class", "tr").leaf("i", "", "class", "at to pd", "style", span, "title", "backup");
            html.close().close();
        }
    }

    private void violationRow(Html html) {
        if (violations.isEmpty()) {
            return;
        }
        html.open("div", "class", "row ch st")
                .open("span")
                .leaf("b", "violations")
                .text(violations.size() > 1 ? " " + Figures.count(violations.size()) : "")
                .close();
        html.open("div", "class", "tr")
                .open("svg", "viewBox", "0 0 1200 16", "preserveAspectRatio", "none", "aria-hidden", "true");
        TreeSet<Long> pixels = new TreeSet<>();
        violations.forEach(at -> pixels.add(Math.round(at * 1200.0 / axis.cellsEnd())));
        StringBuilder path = new StringBuilder();
        pixels.forEach(x -> path.append('M').append(x).append(" 1v13"));
        html.empty("path", "class", "impossible", "d", path.toString()).close();
        where(html);
        html.close().close();
    }

    /** If there is room, notes beside the last mark which nodes had violations, and any fault that covers them all. */
    private void where(Html html) {
        long last = violations.get(violations.size() - 1);
        TreeSet<String> nodes = new TreeSet<>();
        ViolatingCalls.calls(run)
                .forEach(i -> nodes.add(run.calls().nodes().get(run.calls().node(i))));
        String inside = faults.stream()
                .filter(f -> violations.stream().allMatch(f::covers))
                .map(f -> ", only during " + f.fault().name())
                .findFirst()
                .orElse("");
        if (nodes.size() <= MOST_NAMED && last < axis.cellsEnd() * 2 / 3) {
            String words = "only on " + run.names().of(List.copyOf(nodes)) + inside;
            html.leaf("span", Shown.cut(words, 60), "class", "at note wide", "style", TimeAxis.at(last));
        }
    }
}
