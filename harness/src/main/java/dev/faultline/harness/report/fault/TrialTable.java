package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.Table;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.CatchUpsSeen;
import dev.faultline.harness.search.record.CrashPointsSeen;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.Observed;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.search.record.Trial.Outcome;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The trials of a search of any kind, with a row for each point and a column for each effect. */
public record TrialTable(ReportInput run) {
    private static final int ROWS_MAX = 1_000;
    private static final int CHARS_MAX = 300;

    /** Draws the table, and then what only this kind of search has seen. Draws nothing for a run that was no search, or one of a deployment. */
    public void draw(Html html) {
        SearchRecord.read(new RunFolder(Path.of(run.path())))
                .filter(search -> !search.is(DeploymentSeen.class))
                .ifPresent(search -> {
                    html.open("section", "id", "trials", "class", "doc");
                    drawTable(html, search, run.names()::in);
                    if (search.seen() instanceof CallsSeen calls) {
                        CallPointBlock.drawSeen(html, calls);
                    } else if (search.seen() instanceof CatchUpsSeen catchUps) {
                        CatchUpBlock.drawSeen(html, catchUps, search.trials());
                    }
                    html.close();
                });
    }

    /** @param names replaces the names of nodes */
    static void drawTable(Html html, SearchRecord search, UnaryOperator<String> names) {
        html.leaf("h2", heading(search.seen(), names));
        List<Trial> trials = search.trials();
        if (trials.isEmpty()) {
            html.leaf("p", "The search made no trial.", "class", "q");
            return;
        }
        boolean atCalls = search.is(CallsSeen.class);
        List<String> subject =
                atCalls ? List.of("operation") : search.is(CrashPointsSeen.class) ? List.of("node") : List.of();
        List<String> effects = trials.stream().map(Trial::effect).distinct().toList();
        boolean timed = trials.stream().anyMatch(trial -> trial.millis() > 0);
        Table table = new Table(
                html,
                "trials",
                Stream.of(subject, List.of("point"), effects, timed ? List.of("#seconds") : List.<String>of())
                        .flatMap(List::stream)
                        .toList());
        List<List<Trial>> rows = rows(trials);
        for (List<Trial> row : shown(rows, search)) {
            Trial first = row.get(0);
            table.row();
            if (!subject.isEmpty()) {
                table.cell(Shown.cut(atCalls ? first.subject() : names.apply(first.subject()), CHARS_MAX));
            }
            table.cell(Shown.cut(place(first), CHARS_MAX), "m");
            effects.forEach(effect -> drawCell(
                    table,
                    row.stream().filter(trial -> trial.effect().equals(effect)).toList(),
                    search));
            if (timed) {
                table.cell(String.format(
                        Locale.ROOT,
                        "%.1f",
                        row.stream().mapToLong(Trial::millis).sum() / 1e3));
            }
        }
        table.close();
        if (rows.size() > ROWS_MAX) {
            html.leaf(
                    "p",
                    "This is a part of " + Figures.count(rows.size(), "point", "points")
                            + ". The file search.json has them all.",
                    "class",
                    "q small");
        }
    }

    private static String heading(Observed seen, UnaryOperator<String> names) {
        if (seen instanceof CatchUpsSeen catchUps) {
            return "Catch-ups of " + names.apply(catchUps.replica());
        }
        return seen instanceof CallsSeen
                ? "Call points"
                : seen instanceof CrashPointsSeen ? "Crash points" : "Crash images";
    }

    private static List<List<Trial>> rows(List<Trial> trials) {
        return List.copyOf(trials.stream()
                .collect(Collectors.groupingBy(
                        trial -> List.of(trial.subject(), place(trial)), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** A row that has gone wrong is shown even beyond the limit. */
    private static List<List<Trial>> shown(List<List<Trial>> rows, SearchRecord search) {
        return IntStream.range(0, rows.size())
                .filter(index -> index < ROWS_MAX
                        || rows.get(index).stream()
                                .anyMatch(trial -> trial.outcome().isFailure() || search.isGuilty(trial)))
                .mapToObj(rows::get)
                .toList();
    }

    private static String place(Trial trial) {
        return (trial.point()
                        + (trial.provocation().isEmpty() ? "" : " during " + trial.provocation())
                        + (trial.following().isEmpty() ? "" : ", in the recovery from " + trial.following()))
                .strip();
    }

    /** Shows the worst outcome, and how many of the trials had it. */
    private static void drawCell(Table table, List<Trial> trials, SearchRecord search) {
        if (trials.isEmpty()) {
            table.cell("");
        } else if (trials.stream().anyMatch(search::isGuilty)) {
            table.cell("guilty", "bad strong");
        } else {
            Outcome worst = Collections.max(trials.stream().map(Trial::outcome).toList());
            long alike =
                    trials.stream().filter(trial -> trial.outcome() == worst).count();
            String count = trials.size() == 1
                    ? ""
                    : alike == trials.size() ? alike + " " : alike + " of " + trials.size() + " ";
            table.cell(
                    count + worst.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                    worst == Outcome.PASSED ? "good" : worst.isFailure() ? "bad strong" : "q");
        }
    }
}
