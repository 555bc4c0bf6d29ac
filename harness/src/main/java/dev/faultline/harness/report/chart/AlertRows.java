package dev.faultline.harness.report.chart;

import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.store.internal.AlertFigures;
import dev.faultline.harness.store.internal.AlertFigures.Alert;
import dev.faultline.harness.store.internal.AlertFigures.Gap;
import java.util.List;

/** A row for each alert that was pending or firing, and one for the times in which alerts could have been missed. */
record AlertRows(AlertFigures figures, TimeAxis axis) {
    private static final int ROWS_MAX = 16;
    private static final int BARS_MAX = 200;

    void draw(Html html) {
        List<String> names =
                figures.alerts().stream().map(Alert::name).distinct().toList();
        for (String name : names.subList(0, Math.min(ROWS_MAX, names.size()))) {
            open(html, name);
            figures.alerts().stream()
                    .filter(alert -> alert.name().equals(name))
                    .limit(BARS_MAX)
                    .forEach(alert -> bars(html, alert));
            html.close().close();
        }
        List<Gap> gaps = figures.gaps().stream()
                .filter(gap -> !gap.ofTarget())
                .limit(BARS_MAX)
                .toList();
        if (!gaps.isEmpty()) {
            open(html, "alerts unknown");
            gaps.forEach(gap -> bar(html, "gp", gap.from(), gap.to(), gap.why()));
            html.close().close();
        }
        if (!names.isEmpty()) {
            html.open("div", "class", "row").leaf("span", "").open("div", "class", "pk");
            html.open("span").leaf("i", "", "class", "pd").text("alert pending").close();
            html.open("span").leaf("i", "", "class", "fi").text("alert firing").close();
            if (names.size() > ROWS_MAX) {
                html.leaf("span", "Only the first " + ROWS_MAX + " alerts are shown.");
            }
            html.close().close();
        }
    }

    static void open(Html html, String name) {
        html.open("div", "class", "row ch al")
                .open("span", "class", "long")
                .leaf("b", Shown.cut(name, 40))
                .close()
                .open("div", "class", "tr");
    }

    private void bars(Html html, Alert alert) {
        long end = alert.cleared() == null
                ? figures.observedUntil()
                : alert.cleared().by();
        long fired = alert.fired() == null ? end : alert.fired().by();
        bar(html, "pd", alert.active().by(), fired, alert.title() + " is pending");
        bar(html, "fi", fired, end, alert.title() + " is firing");
    }

    private void bar(Html html, String cssClass, long from, long to, String title) {
        long start = Math.max(0, from);
        long end = Math.min(axis.cellsEnd(), to);
        if (start < end) {
            html.leaf(
                    "i",
                    "",
                    "class",
                    "at to " + cssClass,
                    "style",
                    TimeAxis.at(start, end),
                    "title",
                    Shown.cut(title, 200));
        }
    }
}
