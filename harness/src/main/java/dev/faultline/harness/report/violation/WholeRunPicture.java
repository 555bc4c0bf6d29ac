package dev.faultline.harness.report.violation;

import dev.faultline.checkers.picture.LaneBuilder;
import dev.faultline.checkers.picture.Picture;
import dev.faultline.checkers.picture.Picture.Line;
import dev.faultline.checkers.picture.PictureOperation;
import dev.faultline.checkers.picture.PictureSelector;
import dev.faultline.checkers.picture.TimelineMark;
import dev.faultline.checkers.picture.TimelineMark.Look;
import dev.faultline.checkers.picture.ViolationContext;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.fault.record.FailedStarts;
import dev.faultline.harness.report.parts.Shown;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchFinding;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.search.record.Trial;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.log.LogLine;
import dev.faultline.harness.store.view.Symptoms;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows a violation that cites no operation, over the requests and faults of the whole run. */
record WholeRunPicture(ReportInput run, ViolationContext scene) {
    private static final int QUOTES_MAX = 10;

    /** A node may fail this long after a heal, while it starts or catches up. */
    private static final long AFTERMATH_NANOS = 2_000_000_000L;

    /** A node that cannot start, with the log of its last attempt. */
    Picture of(FailedStarts.Failure failure) {
        String node = run.name(failure.node(), 40);
        String error = Objects.requireNonNullElse(failure.firstError(), "").strip();
        // A kill is proved only once its node runs again, so this step cannot wait for a proof.
        Optional<ViolationContext.Fault> fault = IntStream.range(
                        0, scene.faults().size())
                .filter(i ->
                        failure.after().startsWith(run.faults().faults().get(i).name() + " "))
                .mapToObj(scene.faults()::get)
                .findFirst();
        long since = fault.map(ViolationContext.Fault::effectTo).orElse(0L);
        LaneBuilder lanes = new LaneBuilder(scene);
        fault.ifPresent(one -> lanes.step(
                one.action(),
                "At " + scene.at(one.from()) + "."
                        + (since < one.to() ? " Faultline began to heal it at " + scene.at(since) + "." : ""),
                new TimelineMark(Look.FAULT, "", one.from(), one.to(), one.label())));
        lanes.step(
                node + " did not start again",
                PictureSelector.headline(failure.how())
                        + (error.isEmpty() ? "" : "\nIts first error: " + Shown.cut(error, 300)),
                new TimelineMark(Look.WRONG, node, since, run.end(), "cannot start"));

        List<Line> log = new ArrayList<>();
        if (!error.isEmpty()) {
            log.add(new Line("first error", error, true, -1));
        }
        log.add(new Line("log of " + node, "", false, -1));
        failure.log().forEach(line -> log.add(Line.of(line)));
        String headline = node + " cannot start after " + run.names().in(failure.after())
                + (error.isEmpty() ? "." : ": " + Shown.cut(error, 120));
        return picture(node + " cannot start", headline, lanes, log);
    }

    /** A trap after which a node crashed or the stack no longer served, with the end of that node's log. */
    Picture of(StackFailure failure, SearchRecord search) {
        SearchFinding finding = failure.finding();
        SearchFinding.Exit exit = finding.exit();
        // The timeline has only the faults of the run's own stack.
        List<String> names = search.trialOf(failure.trial())
                .filter(trial -> trial.stack().isEmpty())
                .map(Trial::faults)
                .orElse(List.of());
        List<ViolationContext.Fault> faults = IntStream.range(0, scene.faults().size())
                .filter(i -> names.contains(run.faults().faults().get(i).name()))
                .mapToObj(scene.faults()::get)
                .toList();
        long from =
                faults.stream().mapToLong(ViolationContext.Fault::from).min().orElse(0);
        long to = faults.stream().mapToLong(ViolationContext.Fault::to).max().orElse(0);
        LaneBuilder lanes = new LaneBuilder(scene);
        lanes.step(
                "The trap “" + failure.trial().trap() + "” sprang in "
                        + failure.trial().subject(),
                "The same operations had passed without it.",
                new TimelineMark(Look.FAULT, "", from, to, String.join(" ", names)));
        lanes.step(
                exit == null
                        ? "The stack no longer served"
                        : run.name(exit.node(), 40) + " exited with code " + exit.exitCode(),
                exit == null ? PictureSelector.headline(finding.sentence()) : exit.exception(),
                new TimelineMark(
                        Look.ALARM,
                        exit == null ? "" : run.name(exit.node(), 40),
                        to,
                        to,
                        exit == null ? "unusable" : "crashed"));
        List<Line> log = new ArrayList<>();
        if (exit != null) {
            log.add(new Line("log of " + run.name(exit.node(), 40), "", false, -1));
            exit.logLines().forEach(line -> log.add(new Line("", line, line.equals(exit.line()), -1)));
        }
        return picture(failure.checker(), PictureSelector.headline(failure.sentence()), lanes, log);
    }

    /** A failure in a search of a deployment, whose record has no time for it. */
    Picture of(DeploymentSeen.Failure failure) {
        String fields = failure.differences().stream()
                .limit(QUOTES_MAX)
                .map(one ->
                        one.request() + ": " + one.field() + " was " + one.actual() + " instead of " + one.expected())
                .collect(Collectors.joining("\n"));
        LaneBuilder lanes = new LaneBuilder(scene);
        lanes.step(
                Symptoms.of(failure.checker(), failure.symptom()),
                fields,
                new TimelineMark(Look.FORBIDDEN, "", 0, run.end(), failure.symptom()));
        List<Line> log = failure.logLines().stream().map(Line::of).toList();
        return picture(Shown.cut(failure.symptom(), 40), PictureSelector.headline(failure.sentence()), lanes, log);
    }

    /** Any other finding, such as a missed objective, with the log lines that it quotes. */
    Picture of(VerdictRecord.Found found) {
        List<LogLine> quoted = run.excerpt().lines().stream()
                .filter(line -> line.is(LogLine.Mark.QUOTED) && found.details().containsKey(LogPatterns.MESSAGES))
                .limit(QUOTES_MAX)
                .toList();
        TimelineMark mark = quoted.stream()
                .filter(line -> line.at() >= 0)
                .findFirst()
                .map(line -> new TimelineMark(
                        Look.ALARM, run.name(line.source(), 40), line.at(), line.at(), "logged an error"))
                .orElse(new TimelineMark(Look.FORBIDDEN, "", 0, run.end(), found.sentence()));
        LaneBuilder lanes = new LaneBuilder(scene);
        // A line without a time of its own may have been written long before the fault.
        if (quoted.stream()
                .filter(line -> line.at() >= 0)
                .limit(1)
                .anyMatch(line -> !line.is(LogLine.Mark.ESTIMATED))) {
            lanes.soleFaultStep(mark.to() - AFTERMATH_NANOS, mark.to());
        }
        lanes.step("The check “" + found.checker() + "” failed", found.sentence(), mark);
        List<Line> log = quoted.stream()
                .map(line -> new Line(run.name(line.source(), 40), line.text(), true, -1))
                .toList();
        return picture(Shown.cut(found.checker(), 40), PictureSelector.headline(found.sentence()), lanes, log);
    }

    private Picture picture(String label, String headline, LaneBuilder lanes, List<Line> log) {
        lanes.points("succeeded", scene.select(PictureOperation::isOk), op -> op.mark(Look.DOT));
        Picture.View view = lanes.toScale("Requests and faults", 0, run.end());
        return new Picture(label, headline, List.of(view), lanes.steps(), log, List.of());
    }
}
