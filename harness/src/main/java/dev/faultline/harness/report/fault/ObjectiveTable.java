package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.Html;
import dev.faultline.harness.report.Shown;
import dev.faultline.harness.report.parts.VerdictSign;
import dev.faultline.harness.report.stored.RunData;
import dev.faultline.harness.store.MetricsRecord.Outcome;
import java.util.List;

/** Lists the objectives with their measured values. */
public final class ObjectiveTable {
    private static final int ROWS_MAX = 20;
    private static final int SENTENCE_CHARS = 300;

    private final RunData run;

    public ObjectiveTable(RunData run) {
        this.run = run;
    }

    public void draw(Html html) {
        List<Outcome> objectives = run.metrics().objectives();
        if (objectives.isEmpty()) {
            html.leaf("p", "No objectives were set for this run.", "class", "q small");
            return;
        }
        html.leaf("h3", "Objectives");
        html.open("table", "class", "stackable").open("thead").open("tr");
        html.leaf("th", "objective")
                .leaf("th", "measured", "class", "n")
                .leaf("th", "explanation")
                .leaf("th", "verdict");
        html.close().close().open("tbody");
        for (Outcome objective : objectives.subList(0, Math.min(ROWS_MAX, objectives.size()))) {
            VerdictSign sign = VerdictSign.of(objective.verdict());
            html.open("tr")
                    .open("td", "data-l", "objective")
                    .leaf("b", Shown.value(objective.objective()))
                    .close();
            html.leaf("td", measured(objective), "class", "n", "data-l", "measured");
            html.leaf("td", describe(objective), "data-l", "explanation");
            html.leaf("td", sign.glyph() + " " + word(sign), "class", sign.cssClass(), "data-l", "verdict")
                    .close();
        }
        html.close().close();
    }

    /** Among the facts about the run: {@code ✓ recovery<10s: 1.20 s}. */
    public void facts(Html html) {
        List<Outcome> objectives = run.metrics().objectives();
        if (objectives.isEmpty()) {
            return;
        }
        html.leaf("dt", "Objectives").open("dd");
        for (Outcome objective : objectives.subList(0, Math.min(ROWS_MAX, objectives.size()))) {
            VerdictSign sign = VerdictSign.of(objective.verdict());
            html.open("div")
                    .leaf("span", sign.glyph() + " " + Shown.value(objective.objective()), "class", sign.cssClass())
                    .text(": " + measured(objective))
                    .close();
        }
        html.close();
    }

    private static String measured(Outcome objective) {
        return objective.measured().isEmpty() ? "not measured" : Shown.value(objective.measured());
    }

    private static String word(VerdictSign sign) {
        return switch (sign) {
            case VALID -> "met";
            case INVALID -> "missed";
            case UNKNOWN -> "unknown";
        };
    }

    /** Removes the objective's name from the sentence, since the row already shows it. */
    private static String describe(Outcome objective) {
        String sentence = objective.sentence();
        int colon = sentence.indexOf(": ");
        return Shown.cut(colon < 0 ? sentence : sentence.substring(colon + 2), SENTENCE_CHARS);
    }
}
