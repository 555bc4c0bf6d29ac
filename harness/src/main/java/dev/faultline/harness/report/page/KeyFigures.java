package dev.faultline.harness.report.page;

import dev.faultline.harness.objective.Figure;
import dev.faultline.harness.objective.internal.summary.KeyMetric;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.stored.RunData;

/** Draws a tile for each {@link KeyMetric}. */
final class KeyFigures {
    private final RunData run;

    KeyFigures(RunData run) {
        this.run = run;
    }

    void draw(Html html) {
        boolean inconclusive = !run.valid() && !run.invalid();
        html.open("dl", "class", inconclusive ? "tiles open" : "tiles");
        KeyMetric.of(run.metrics(), run.faults(), run.verdict()).forEach(metric -> tile(html, metric));
        html.close();
        if (inconclusive) {
            html.leaf("p", "This run is not a pass, whatever these figures show.", "class", "unsure small");
        }
    }

    private static void tile(Html html, KeyMetric metric) {
        boolean loss = metric.figure() == Figure.LOST_WRITES;
        String look = switch (metric.state()) {
            case EXACT -> "";
            case LOWER_BOUND -> "unsure";
            case MISSING -> "none";
        };
        html.open("div", "id", loss ? "lost" : metric.name())
                .leaf("dt", metric.name())
                .open("dd");
        html.leaf("b", metric.text(), "class", loss && metric.value() > 0 ? "bad" : look);
        html.text(" ").leaf("span", metric.note()).close().close();
    }
}
