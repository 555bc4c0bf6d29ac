package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.Figures;
import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.AvailabilityFigures;
import dev.faultline.harness.store.FaultFigures.Replies;
import dev.faultline.harness.store.LevelFigures;
import dev.faultline.harness.store.Uptime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares consistency levels, if the clients of one run requested different ones. */
public final class LevelTable {
    private static final int LEVELS_MAX = 20;

    private final List<LevelFigures> levels;

    private final Map<String, Uptime> availability;

    /** Whether the workload's model was checked for each level. */
    private final boolean checked;

    public LevelTable(RunData run) {
        this.levels = run.metrics().levels();
        AvailabilityFigures figures = run.metrics().availability();
        this.availability = figures == null ? Map.of() : figures.levels();
        this.checked = levels.stream().anyMatch(level -> level.model() != null);
    }

    void draw(Html html) {
        if (levels.isEmpty()) {
            return;
        }
        html.leaf("h3", "Results by consistency level, for the whole run");
        html.open("table", "class", "stackable").open("thead").open("tr").leaf("th", "level");
        for (String column : List.of("availability", "reads served", "read p99", "writes served", "write p99")) {
            html.leaf("th", column, "class", "n");
        }
        if (checked) {
            html.leaf("th", "consistency of reads");
        }
        html.close().close().open("tbody");
        levels.stream().limit(LEVELS_MAX).forEach(level -> row(html, level));
        html.close().close();
        html.leaf(
                "p",
                "Each client used one consistency level for the whole run. Availability is the share of time in which clients were served within the --slow-after limit (normally 1 s); p99 is the 99th percentile latency of successful operations."
                        + (checked
                                ? " The reads of each level are checked against all writes, ignoring the reads of other levels."
                                : ""),
                "class",
                "q small");
    }

    /** Among the facts about the run: {@code ONE: not regular}. */
    public void facts(Html html) {
        if (checked) {
            html.leaf("dt", "By level").open("dd");
            levels.stream()
                    .limit(LEVELS_MAX)
                    .filter(level -> level.model() != null)
                    .forEach(level -> {
                        String model = Shown.cut(String.valueOf(level.model()), 60);
                        html.open("div")
                                .text(Shown.cut(level.level(), 40) + ": ")
                                .leaf("span", model, "class", model.startsWith("not ") ? "bad" : "")
                                .close();
                    });
            html.close();
        }
    }

    private void row(Html html, LevelFigures level) {
        html.open("tr")
                .open("td", "data-l", "level")
                .leaf("b", Shown.cut(level.level(), 40))
                .close();
        cell(html, "availability", Figures.percent(availability.get(level.level())));
        cell(html, "reads served", served(level.reads()));
        cell(html, "read p99", millis(level.readMillis()));
        cell(html, "writes served", served(level.mutations()));
        cell(html, "write p99", millis(level.mutationMillis()));
        if (checked) {
            String model = level.model() == null ? Figures.DASH : Shown.cut(level.model(), 60);
            html.leaf("td", model, "class", model.startsWith("not ") ? "bad" : "", "data-l", "consistency of reads");
        }
        html.close();
    }

    private static void cell(Html html, String column, String text) {
        html.leaf("td", text, "class", "n", "data-l", column);
    }

    private static String served(Replies replies) {
        return replies.total() == 0 ? Figures.DASH : Figures.ratio(replies.served(), replies.total());
    }

    private static String millis(@Nullable Double millis) {
        return millis == null ? Figures.DASH : Figures.duration(Math.round(millis * 1e6));
    }
}
