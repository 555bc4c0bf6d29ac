package dev.faultline.harness.report.fault;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.journey.ExpectedReply;
import dev.faultline.checkers.journey.ExpectedReply.Difference;
import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.journey.JourneyFinding;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.checkers.journey.JourneyOutline.Kind;
import dev.faultline.checkers.journey.JourneyOutline.Step;
import dev.faultline.checkers.journey.JourneyReplay.Exchange;
import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.checkers.journey.JourneyResults;
import dev.faultline.checkers.journey.JourneyResults.UnjudgedTrials;
import dev.faultline.checkers.journey.JourneyTrap;
import dev.faultline.checkers.journey.JourneyTrap.Effect;
import dev.faultline.checkers.journey.LateReply;
import dev.faultline.checkers.journey.RaceFinding;
import dev.faultline.checkers.journey.RaceResults;
import dev.faultline.checkers.journey.TrialAssessment;
import dev.faultline.checkers.journey.TrialAssessment.State;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.parts.Table;
import dev.faultline.harness.report.parts.VerdictProse;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.CallComparison;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.store.Clause;
import dev.faultline.harness.store.Clause.Role;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.launch.OfferedSetting;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.record.VerdictDetailLines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the replays of a journey have shown: the story of each finding, and a table of steps by effects. */
public final class JourneyBlock {
    private static final int STORIES_MAX = 20;
    private static final int FIELDS_MAX = 12;
    private static final int CHARS_MAX = 300;

    private final ReportInput run;
    private final RunFolder folder;
    private @Nullable JourneyResults analysis;
    private @Nullable RaceResults races;

    public JourneyBlock(ReportInput run) {
        this.run = run;
        folder = new RunFolder(Path.of(run.path()));
    }

    /** Empty for a run of another workload. */
    private Optional<JourneyResults> analysis() {
        if (analysis == null && run.test().workload().equals(JourneyChecker.NAME) && CallsSeen.isIn(folder)) {
            try {
                List<History> histories = new ArrayList<>();
                for (RunFolder stack : stacks()) {
                    histories.add(History.read(stack.history()));
                }
                analysis = JourneyResults.of(histories).orElse(null);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Optional.ofNullable(analysis);
    }

    private RaceResults racesOf(JourneyResults journey) {
        if (races == null) {
            races = journey.races();
        }
        return races;
    }

    /** The run's own stack comes first. */
    private List<RunFolder> stacks() {
        return Stream.concat(Stream.of(""), SearchRecord.read(folder).orElseThrow().furtherStacks().stream())
                .map(folder::stack)
                .toList();
    }

    /** Whether the stories tell all that is wrong with the run, so that a picture of all its operations would add nothing. */
    public boolean tellsEveryViolation() {
        return run.invalid()
                && CallsSeen.isIn(folder)
                && run.verdict().findings().stream()
                        .filter(found -> found.kind() == VerdictKind.INVALID)
                        .map(found -> found.checker())
                        .toList()
                        .equals(List.of(JourneyChecker.NAME));
    }

    /** For the symptom of each finding, the kinds of fault that each of its trials had. */
    public Map<String, List<String>> faultKinds() {
        Map<String, List<String>> kinds = new HashMap<>();
        analysis().ifPresent(journey -> {
            journey.findings().forEach(finding -> kinds.put(symptom(finding), finding.faultKinds()));
            racesOf(journey).alarms().forEach(race -> kinds.put(RaceStory.symptom(race), List.of(Effect.RACE.word())));
        });
        return kinds;
    }

    private static String symptom(JourneyFinding finding) {
        return JourneyChecker.NAME + ": " + finding.symptom();
    }

    /** Draws the findings, the mutes that accept them, and then the wrong replies that stayed unproved. */
    public void drawStories(Html html) {
        analysis().ifPresent(journey -> {
            drawStories(html, journey, true);
            drawKnown(html, run);
            if (!run.valid()) {
                drawStories(html, journey, false);
            }
        });
    }

    private void drawStories(Html html, JourneyResults journey, boolean proved) {
        journey.alarms().stream()
                .filter(alarm -> alarm.proved() == proved)
                .limit(STORIES_MAX)
                .forEach(alarm -> drawStory(html, journey, alarm));
        List<RaceFinding> pairs = racesOf(journey).alarms().stream()
                .filter(alarm -> alarm.proved() == proved)
                .toList();
        for (RaceFinding pair : pairs) {
            List<Trial.Step> calls = callsOf(stacks().get(journey.stackOf(pair.example())))
                    .replays()
                    .getOrDefault(pair.example().race().number(), List.of());
            new RaceStory(pair, calls, run.launch()).draw(html);
        }
    }

    private static CallsSeen callsOf(RunFolder stack) {
        return SearchRecord.read(stack, CallsSeen.class)
                .map(SearchRecord::calls)
                .orElse(CallsSeen.NOTHING);
    }

    static Optional<Clause> clauseAbout(ReportInput run, String topic) {
        return run.verdict().clauses(Role::isInStory).stream()
                .filter(clause -> clause.topic().equals(topic))
                .findFirst();
    }

    static void drawKnown(Html html, ReportInput run) {
        clauseAbout(run, VerdictDetailLines.KNOWN).map(OfferedSetting::of).ifPresent(known -> {
            html.open("section", "class", "doc story known")
                    .leaf("h2", "Keep this test in CI")
                    .leaf("p", VerdictProse.sentence(known.introduction()), "class", "q")
                    .open("pre");
            known.indentedLines().forEach(line -> html.leaf("div", line));
            html.close().close();
        });
    }

    /** @param extent a sentence without its full stop */
    static void drawTest(Html html, String extent, String test, String symptom) {
        html.open("p", "class", "q")
                .text(extent + ". This test repeats one: ")
                .leaf("code", test)
                .close();
        drawSymptom(html, symptom);
    }

    static void drawSymptom(Html html, String symptom) {
        html.open("p", "class", "q")
                .text("Its symptom for known is ")
                .leaf("code", Symptoms.quoted(symptom))
                .close();
    }

    private void drawStory(Html html, JourneyResults journey, JourneyFinding finding) {
        TrialAssessment example = finding.example();
        html.open("section", "class", "doc story")
                .leaf("h2", (finding.proved() ? "" : "Not proved: ") + VerdictProse.sentence(finding.sentence()))
                .open("div", "class", "call-pair")
                .open("ol", "class", "steps");
        JourneyOutline outline = journey.outline();
        for (int position : outline.positions()) {
            boolean told =
                    position <= example.position() && (!outline.isClosing(position) || position == example.position());
            if (told && !example.trial().at(position).isEmpty()) {
                drawStep(html, outline, example, position);
            }
        }
        html.close().open("div");
        drawReplies(html, example);
        finding.patience().ifPresent(sentence -> html.leaf("p", VerdictProse.sentence(sentence), "class", "q"));
        drawTest(
                html,
                Figures.count(finding.alarms().size(), "trial", "trials") + " ended like this" + unwatched(finding),
                RegressionTestPrinter.printForStep(
                        finding.trap(), finding.subject().key(), run.launch()),
                symptom(finding));
        html.close().close();
        drawCalls(html, stacks().get(journey.stackOf(example)), finding.subject(), example);
        html.close();
    }

    private static String unwatched(JourneyFinding finding) {
        long count = finding.alarms().stream()
                .filter(alarm -> alarm.state() != State.WRONG)
                .count();
        return count == 0
                ? ""
                : ", of which " + count + " could be merely late, because the search did not wait for each";
    }

    private static void drawStep(Html html, JourneyOutline outline, TrialAssessment trial, int position) {
        Step step = outline.at(position);
        boolean faulted = position == trial.trial().subject();
        boolean wrong = position == trial.position();
        List<String> replies = trial.trial().at(position).stream()
                .map(Exchange::reply)
                .map(reply -> reply.signature().text())
                .toList();
        html.open("li", "value", Integer.toString(step.number()), "class", faulted ? "faulted" : wrong ? "wrong" : "")
                .text(step.label().isEmpty() ? "" : step.label() + " ")
                .leaf("code", Shown.cut(step.request(), CHARS_MAX))
                .leaf(
                        "span",
                        (outline.isClosing(position) ? "again at the end: " : "") + replies.get(replies.size() - 1));
        if (faulted) {
            JourneyTrap trap = trial.trial().trap();
            String got = trap.isRace() && replies.size() == 2
                    ? "The two copies got " + String.join(" and ", replies)
                    : "The client got " + String.join(", then ", replies);
            html.leaf("em", "Fault: " + trap.text() + ". " + got + ".");
        } else if (wrong) {
            html.leaf("em", "This reply is wrong.");
        }
        html.close();
    }

    private static void drawReplies(Html html, TrialAssessment trial) {
        JourneyReply last = trial.lastAttempt().reply();
        // A reply with another status lacks all usual fields, so its own tell more, such as an error's message.
        boolean otherStatus = trial.differences().get(0).field().equals(JourneyReply.STATUS);
        List<Difference> shown = trial.differences().stream()
                .filter(one ->
                        !otherStatus || !(isJson(one.field()) || one.actual().equals(ExpectedReply.ABSENT)))
                .limit(FIELDS_MAX)
                .toList();
        Table table = new Table(html, "narrow replies", List.of("field of the reply", "healthy", "after the fault"));
        for (Difference difference : shown) {
            table.row()
                    .cell(Shown.cut(difference.field(), CHARS_MAX), "m")
                    .cell(Shown.cut(difference.expected(), CHARS_MAX), "m")
                    .cell(Shown.cut(difference.actual(), CHARS_MAX), "m bad");
        }
        table.close();
        int more = trial.differences().size() - shown.size();
        if (otherStatus) {
            drawJson(html, last);
        } else if (more > 0) {
            html.leaf("p", Figures.count(more, "more field differs", "more fields differ") + ".", "class", "q small");
        }
        if (!last.isAnswered()) {
            html.leaf("p", "The error was: " + Shown.cut(last.problem(), CHARS_MAX), "class", "q small");
        }
    }

    private static boolean isJson(String field) {
        return field.startsWith("$");
    }

    private static void drawJson(Html html, JourneyReply reply) {
        List<Map.Entry<String, String>> fields = new TreeMap<>(reply.fields())
                .entrySet().stream()
                        .filter(field -> isJson(field.getKey()))
                        .limit(FIELDS_MAX)
                        .toList();
        if (!fields.isEmpty()) {
            html.leaf("p", "The wrong reply said:", "class", "q small").open("dl");
            fields.forEach(field -> html.leaf("dt", Shown.cut(field.getKey(), CHARS_MAX), "class", "m")
                    .leaf("dd", Shown.cut(field.getValue(), CHARS_MAX), "class", "m"));
            html.close();
        }
    }

    private static void drawCalls(Html html, RunFolder stack, Step subject, TrialAssessment trial) {
        CallsSeen calls = callsOf(stack);
        List<Trial.Step> faulty = calls.replays().get(trial.trial().number());
        if (faulty != null) {
            html.open("details").leaf("summary", "The calls of " + subject.name() + ", with the fault and without it");
            CallPointBlock.drawBoth(
                    html, new CallComparison(calls.healthy().getOrDefault(subject.name(), List.of()), faulty));
            html.close();
        }
    }

    /** Draws each step with the outcomes of its trials, and what was not seen. */
    public void drawSteps(Html html) {
        analysis().ifPresent(journey -> {
            html.open("section", "id", "journey", "class", "doc").leaf("h2", "The journey’s steps");
            List<Effect> effects = journey.trials().stream()
                    .map(JourneyBlock::effect)
                    .distinct()
                    .sorted()
                    .toList();
            Table table = new Table(
                    html,
                    "trials",
                    Stream.concat(
                                    Stream.of("step", "request"),
                                    journey.racesPairs()
                                            ? Stream.of("its pairs")
                                            : effects.stream().map(Effect::word))
                            .toList());
            for (Step step : journey.outline().steps()) {
                table.row()
                        .cell(step.kind() == Kind.EFFECT ? "effect" : (step.number() + " " + step.label()).strip())
                        .cell(Shown.cut(step.line(), CHARS_MAX), "m");
                if (journey.racesPairs()) {
                    drawPairs(table, racesOf(journey), step);
                }
                effects.forEach(effect -> drawCell(
                        table,
                        journey.trials().stream()
                                .filter(trial -> trial.trial().subject() == step.number() && effect(trial) == effect)
                                .toList()));
            }
            table.close();
            drawGaps(html, journey);
            clauseAbout(run, VerdictDetailLines.GAPS_OF_RACES)
                    .ifPresent(gaps -> html.leaf("p", VerdictProse.sentence(gaps.text()), "class", "q"));
            drawWarnings(html, racesOf(journey).warnings());
            html.close();
        });
    }

    /** A trial with a second fault in the recovery counts for its first. */
    private static Effect effect(TrialAssessment trial) {
        return trial.trial().trap().effects().get(0);
    }

    private static void drawCell(Table table, List<TrialAssessment> trials) {
        long wrong = trials.stream().filter(TrialAssessment::isAlarm).count();
        long right =
                trials.stream().filter(trial -> trial.state() == State.RIGHT).count();
        if (trials.isEmpty()) {
            table.cell("");
        } else if (wrong > 0) {
            table.cell(wrong + " of " + trials.size() + " wrong", "bad strong");
        } else {
            table.cell(right + " of " + trials.size() + " right", right == trials.size() ? "good" : "unsure");
        }
    }

    private static void drawPairs(Table table, RaceResults races, Step step) {
        long all = RaceResults.pairsOf(races.races().stream()
                .filter(race -> race.race().pair().steps().contains(step.number()))
                .toList());
        long wrong = races.alarms().stream()
                .filter(alarm -> alarm.steps().contains(step))
                .count();
        if (wrong > 0) {
            table.cell(wrong + " of " + all + " wrong", "bad strong");
        } else {
            table.cell(all == 0 ? "" : all + " raced", "q");
        }
    }

    private void drawWarnings(Html html, List<RaceFinding> warnings) {
        if (!warnings.isEmpty()) {
            html.open("details", "class", "warnings")
                    .leaf("summary", Figures.count(warnings.size(), "warning", "warnings") + " about races")
                    .open("ul", "class", "notes q");
            warnings.forEach(warning -> html.open("li")
                    .text(VerdictProse.sentence(warning.sentence()) + " This test repeats it: ")
                    .leaf("code", RegressionTestPrinter.printForRace(warning, run.launch()))
                    .close());
            html.close().close();
        }
    }

    private static void drawGaps(Html html, JourneyResults journey) {
        Stream<String> unobserved =
                journey.unobserved().stream().map(write -> "No read shows the result of " + write.title());
        Stream<String> unjudged = journey.unjudgedTrials().stream().map(UnjudgedTrials::sentence);
        html.open("ul", "class", "notes q");
        Stream<String> late = journey.lateReplies().stream().limit(STORIES_MAX).map(LateReply::sentence);
        Stream.of(late, unobserved, unjudged)
                .flatMap(sentences -> sentences)
                .distinct()
                .forEach(sentence -> html.leaf("li", Shown.cut(VerdictProse.sentence(sentence), 2 * CHARS_MAX)));
        html.close();
    }
}
