package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.store.ShardFigures;
import dev.faultline.harness.store.ShardFigures.Placement;
import dev.faultline.harness.store.ShardFigures.Shard;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The timeline's rows for a sharded system: the shard map, the load and the outages of the shards, and the waits. */
record ShardRows(ShardFigures figures, TimeAxis axis) {
    private static final int SHARDS_MAX = 12;
    private static final int PLACEMENTS_MAX = 1_000;
    private static final int COLOURS = 6;

    void draw(Html html) {
        if (!figures.placements().isEmpty()) {
            map(html);
        }
        List<Shard> busiest = figures.shards().stream().limit(SHARDS_MAX).toList();
        if (!busiest.isEmpty()) {
            Map<String, double[]> load = new LinkedHashMap<>();
            busiest.forEach(shard -> load.put(shard.name(), cells(shard.series(), 1e9 / (double) figures.step())));
            int others = figures.shards().size() - busiest.size();
            new LineRow("shard load, op/s", "Operations a second that name a key of the shard", axis)
                    .draw(html, load, false);
            if (others > 0) {
                note(html, "Not shown: " + Figures.count(others, "shard", "shards") + " with less load.");
            }
        }
        figures.shards().stream()
                .filter(shard -> !shard.unavailable().isEmpty())
                .limit(SHARDS_MAX)
                .forEach(shard -> outages(html, shard));
        Map<String, double[]> waits = new LinkedHashMap<>();
        waits.put("in doubt", cells(figures.inDoubt().series(), 1));
        waits.put("blocked on a lock", cells(figures.blocked().series(), 1));
        new LineRow("waiting", "The number of transactions that wait at once", axis).draw(html, waits, false);
    }

    private double[] cells(List<Integer> series, double factor) {
        return IntStream.range(0, axis.cells())
                .mapToLong(cell -> (cell * axis.cell() + axis.cell() / 2) / figures.step())
                .mapToDouble(step -> step < series.size() ? series.get((int) step) * factor : Double.NaN)
                .toArray();
    }

    /** The distances between all boundaries that ever existed are equal, since a range of keys may be open-ended. */
    private void map(Html html) {
        List<Placement> shown =
                figures.placements().stream().limit(PLACEMENTS_MAX).toList();
        NavigableSet<Long> boundaries =
                shown.stream().map(Placement::first).collect(Collectors.toCollection(TreeSet::new));
        List<String> groups = shown.stream().map(Placement::group).distinct().toList();
        open(html, "row ch sm", "shard map");
        for (Placement place : shown) {
            double top = 100.0 * boundaries.headSet(place.first()).size() / boundaries.size();
            double bottom = 100.0 * boundaries.tailSet(place.last(), false).size() / boundaries.size();
            html.leaf(
                    "i",
                    Shown.cut(place.shard(), 20),
                    "class",
                    "at to c" + groups.indexOf(place.group()) % COLOURS,
                    "style",
                    TimeAxis.at(place.since(), Math.min(place.until(), axis.cellsEnd())) + ";top:" + Figures.plain(top)
                            + "%;bottom:" + Figures.plain(bottom) + "%",
                    "title",
                    Shown.cut("shard " + place.shard() + " on " + place.group(), 80) + ", positions from "
                            + place.first() + (place.last() == Long.MAX_VALUE ? "" : " to " + place.last()));
        }
        html.close().close();
        html.open("div", "class", "row").leaf("span", "").open("div", "class", "pk");
        html.leaf("span", "The lowest keys or hashes are at the top. Groups:");
        for (int i = 0; i < groups.size(); i++) {
            html.open("span")
                    .leaf("i", "", "class", "c" + i % COLOURS)
                    .text(Shown.cut(groups.get(i), 40))
                    .close();
        }
        html.close().close();
        if (shown.size() < figures.placements().size()) {
            note(html, "Later changes of the map are not shown.");
        }
    }

    private void outages(Html html, Shard shard) {
        open(html, "row ch al", Shown.cut(shard.name(), 20) + " down");
        List<Integer> steps = shard.unavailable();
        int first = 0;
        for (int last = 0; last < steps.size(); last++) {
            if (last + 1 == steps.size() || steps.get(last + 1) > steps.get(last) + 1) {
                long until = Math.min((steps.get(last) + 1) * figures.step(), axis.cellsEnd());
                String span = TimeAxis.at(steps.get(first) * figures.step(), until);
                html.leaf("i", "", "class", "at to fi", "style", span, "title", "No operation was answered in time");
                first = last + 1;
            }
        }
        html.close().close();
    }

    private static void open(Html html, String cssClass, String title) {
        html.open("div", "class", cssClass)
                .open("span", "class", "long")
                .leaf("b", title)
                .close()
                .open("div", "class", "tr");
    }

    private static void note(Html html, String text) {
        html.open("div", "class", "row")
                .leaf("span", "")
                .leaf("div", text, "class", "pk")
                .close();
    }
}
