package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.Table;
import dev.faultline.harness.report.parts.VerdictProse;
import dev.faultline.harness.search.record.DeploymentSeen.DurableCall;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentSeen.Migration;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The durable calls of a migration in their order, with what became of the trials at each. */
record MigrationCallTable(Migration migration, List<Trial> trials, List<Failure> failures) {
    private static final int CHARS_MAX = 300;

    /** Of a longer migration, the calls without a trial are only counted. */
    private static final int CALLS_LISTED_MAX = 40;

    private static final Map<String, String> HEADINGS =
            Map.of("kill", "killed after it", "race", "second replica before it");

    /** @param number empty for the call of a trap that the undisturbed upgrade did not make */
    private record Row(String number, String call, String statement, List<Trial> trials) {
        boolean wasTried() {
            return trials.stream()
                    .map(Trial::outcome)
                    .anyMatch(outcome -> outcome != Outcome.NOT_SELECTED && outcome != Outcome.NOT_TRIED);
        }
    }

    void draw(Html html) {
        int calls = migration.calls().size();
        html.leaf(
                "p",
                "An undisturbed upgrade took " + Figures.duration(migration.startMillis() * 1_000_000) + ", and made "
                        + (calls == 0 ? "no durable call" : Figures.count(calls, "durable call", "durable calls"))
                        + ".",
                "class",
                "q");
        List<Row> all = rows();
        List<Row> shown = all.stream()
                .filter(row -> all.size() <= CALLS_LISTED_MAX || row.wasTried())
                .toList();
        if (!shown.isEmpty()) {
            drawRows(html, shown);
        }
        if (shown.size() < all.size()) {
            VerdictProse.note(
                    html,
                    "The file search.json also lists the calls without a trial (" + (all.size() - shown.size()) + ").");
        }
    }

    private void drawRows(Html html, List<Row> rows) {
        List<String> effects =
                trials.stream().map(Trial::effect).distinct().sorted().toList();
        List<String> columns = new ArrayList<>(List.of("#", "statement", "call"));
        effects.forEach(effect -> columns.add(HEADINGS.getOrDefault(effect, effect)));
        Table table = new Table(html, "fitted", columns);
        for (Row row : rows) {
            table.row()
                    .cell(row.number, "q")
                    .cell(Shown.cut(row.statement, CHARS_MAX), "m")
                    .cell(Shown.cut(row.call, CHARS_MAX), "m q");
            for (String effect : effects) {
                row.trials.stream()
                        .filter(trial -> trial.effect().equals(effect))
                        .findFirst()
                        .ifPresentOrElse(trial -> drawOutcome(table, trial), () -> table.cell(""));
            }
        }
        table.close();
    }

    private void drawOutcome(Table table, Trial trial) {
        Outcome outcome = trial.outcome();
        Optional<String> symptom = failures.stream()
                .filter(failure -> failure.traps().contains(trial.trap()))
                .map(Failure::symptom)
                .findFirst();
        String style = switch (outcome) {
            case PASSED -> "good";
            case UNDECIDED, NOT_REACHED -> "unsure";
            default -> outcome.isFailure() ? "bad strong" : "q";
        };
        table.cell(
                Shown.value(
                        symptom.orElse(outcome.name().toLowerCase(Locale.ROOT).replace('_', ' '))),
                style + " result");
    }

    /** Empty if the undisturbed upgrade did not make the trap's call. */
    String statementOf(String trap) {
        return rows().stream()
                .filter(row -> row.trials.stream().map(Trial::trap).anyMatch(trap::equals))
                .map(Row::statement)
                .findFirst()
                .orElse("");
    }

    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        Map<String, Row> byPoint = new HashMap<>();
        for (DurableCall call : migration.calls()) {
            Row row = new Row(
                    Integer.toString(rows.size() + 1), callOf(call.point()), call.statement(), new ArrayList<>());
            rows.add(row);
            byPoint.put(call.point(), row);
            byPoint.put(call.pointBefore(), row);
        }
        for (Trial trial : trials) {
            Row row = byPoint.get(trial.point());
            if (row == null) {
                rows.add(new Row("", trial.point(), "", List.of(trial)));
            } else {
                row.trials.add(trial);
            }
        }
        return rows;
    }

    /** Without the word "after". */
    private static String callOf(String point) {
        return point.substring(point.indexOf(' ') + 1);
    }
}
