package dev.faultline.harness.report.fault;

import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.Table;
import dev.faultline.harness.report.parts.VerdictProse;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentSeen.ClaimResult;
import dev.faultline.harness.search.record.DeploymentSeen.Failure;
import dev.faultline.harness.search.record.DeploymentSeen.State;
import dev.faultline.harness.search.record.DeploymentSeen.WrongField;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a search of a deployment has shown: each failure, and then its claims or the calls of its migration. */
public record DeploymentBlock(ReportInput run, SearchRecord search, DeploymentSeen seen) {
    private static final int CHARS_MAX = 300;
    private static final int SENTENCE_CHARS_MAX = 800;
    private static final int ITEMS_MAX = 12;
    private static final int LOG_LINES_MAX = 30;

    /** Empty for a run of another kind. */
    public static Optional<DeploymentBlock> of(ReportInput run) {
        return SearchRecord.read(new RunFolder(Path.of(run.path())), DeploymentSeen.class)
                .map(search -> new DeploymentBlock(run, search, (DeploymentSeen) search.seen()));
    }

    /** Whether no other check has failed, so that a picture of all operations would add nothing. */
    public boolean tellsEveryViolation() {
        return run.invalid()
                && run.verdict().findings().stream()
                        .filter(found -> found.kind() == VerdictKind.INVALID)
                        .allMatch(found -> DeploymentWording.isChecker(found.checker()));
    }

    public void draw(Html html) {
        seen.failures().forEach(failure -> drawFailure(html, failure));
        html.open("section", "id", "deployment", "class", "doc story");
        String versions = " from " + Shown.value(seen.oldVersion()) + " to " + Shown.value(seen.newVersion());
        DeploymentSeen.Migration migration = seen.migration();
        if (migration == null) {
            drawClaims(html.leaf("h2", "The deployment" + versions));
        } else {
            new MigrationCallTable(migration, search.trials(), seen.failures())
                    .draw(html.leaf("h2", "The migration" + versions));
        }
        drawNotes(html);
        html.close();
        JourneyBlock.drawKnown(html, run);
    }

    private void drawFailure(Html html, Failure failure) {
        html.open("section", "class", "doc story failure")
                .leaf("h2", capitalized(Shown.cut(failure.symptom(), CHARS_MAX)))
                .leaf(
                        "p",
                        VerdictProse.sentence(Shown.cut(failure.sentence(), SENTENCE_CHARS_MAX)),
                        "class",
                        "happened");
        drawTraps(html, failure);
        drawFields(html, failure.differences());
        drawLog(html, failure.logLines());
        String symptom = Symptoms.of(failure.checker(), failure.symptom());
        if (failure.traps().isEmpty()) {
            JourneyBlock.drawSymptom(html, symptom);
        } else {
            JourneyBlock.drawTest(
                    html,
                    Figures.count(failure.traps().size(), "trial", "trials") + " ended like this",
                    RegressionTestPrinter.printForUpgrade(
                            failure.traps().get(0), run.test().workload(), run.launch()),
                    symptom);
        }
        html.close();
    }

    private void drawTraps(Html html, Failure failure) {
        DeploymentSeen.Migration migration = seen.migration();
        if (migration == null || failure.traps().isEmpty()) {
            return;
        }
        MigrationCallTable calls = new MigrationCallTable(migration, search.trials(), seen.failures());
        Table table = new Table(html, "fitted", List.of("statement", "trap"));
        failure.traps().stream()
                .limit(ITEMS_MAX)
                .forEach(trap -> table.row()
                        .cell(Shown.cut(calls.statementOf(trap), CHARS_MAX), "m")
                        .cell(Shown.cut(trap, CHARS_MAX), "m"));
        table.close();
    }

    private static void drawFields(Html html, List<WrongField> fields) {
        if (fields.isEmpty()) {
            return;
        }
        Table table = new Table(html, "fitted", List.of("request", "field", "expected", "actual"));
        fields.stream()
                .limit(ITEMS_MAX)
                .forEach(field -> table.row()
                        .cell(Shown.cut(field.request(), CHARS_MAX))
                        .cell(Shown.cut(field.field(), CHARS_MAX), "m")
                        .cell(Shown.cut(field.expected(), CHARS_MAX), "m")
                        .cell(Shown.cut(field.actual(), CHARS_MAX), "m bad"));
        table.close();
        if (fields.size() > ITEMS_MAX) {
            VerdictProse.note(html, "The file search.json has all " + fields.size() + " fields.");
        }
    }

    private static void drawLog(Html html, List<String> lines) {
        if (!lines.isEmpty()) {
            html.open("details", "open", "open")
                    .leaf("summary", "The end of the log")
                    .open("pre");
            lines.stream()
                    .skip(Math.max(0, lines.size() - LOG_LINES_MAX))
                    .forEach(line -> html.leaf("div", Shown.cut(line, SENTENCE_CHARS_MAX)));
            html.close().close();
        }
    }

    private void drawClaims(Html html) {
        Table table = new Table(html, "fitted", List.of("claim", "result", "what was seen"));
        for (ClaimResult result : seen.claims()) {
            table.row()
                    .cell(VerdictProse.sentence(DeploymentWording.statement(result.claim())))
                    .cell(
                            result.state().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                            style(result.state()) + " result")
                    .cell(VerdictProse.sentence(Shown.cut(result.detail(), SENTENCE_CHARS_MAX)), "q");
        }
        table.close();
    }

    private static String style(State state) {
        return switch (state) {
            case HELD -> "good";
            case FAILED -> "bad strong";
            case UNDECIDED -> "unsure";
            case NOT_CLAIMED, NOT_APPLICABLE -> "q";
        };
    }

    /** The tab lists the doubts of an UNKNOWN run and the gaps of a VALID one elsewhere. */
    private void drawNotes(Html html) {
        Stream<String> besideViolation = run.invalid()
                ? Stream.concat(
                        Stream.concat(Stream.ofNullable(search.unfinished()), seen.doubts().stream())
                                .map(doubt -> "undecided: " + doubt),
                        JourneyBlock.clauseAbout(run, VerdictDetailLines.GAPS_OF_DEPLOYMENT)
                                .map(gaps -> gaps.text())
                                .stream())
                : Stream.empty();
        html.open("ul", "class", "notes q");
        Stream.concat(seen.warnings().stream().map(warning -> "warning: " + warning), besideViolation)
                .forEach(note ->
                        html.leaf("li", Shown.cut(VerdictProse.sentence(capitalized(note)), SENTENCE_CHARS_MAX)));
        html.close();
    }

    private static String capitalized(String note) {
        return Character.toUpperCase(note.charAt(0)) + note.substring(1);
    }
}
