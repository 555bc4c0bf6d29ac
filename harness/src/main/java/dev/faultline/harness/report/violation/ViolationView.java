package dev.faultline.harness.report.violation;

import dev.faultline.checkers.finding.Evidence;
import dev.faultline.checkers.picture.FaultTrace;
import dev.faultline.checkers.picture.Picture;
import dev.faultline.checkers.picture.Picture.Fold;
import dev.faultline.checkers.picture.Picture.Line;
import dev.faultline.checkers.picture.PictureHtml;
import dev.faultline.checkers.picture.PictureSelector;
import dev.faultline.checkers.picture.ViolationContext;
import dev.faultline.checkers.verdict.FindingDetail;
import dev.faultline.harness.fault.record.FailedStarts;
import dev.faultline.harness.report.parts.Figures;
import dev.faultline.harness.report.parts.Html;
import dev.faultline.harness.report.parts.VerdictProse;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.stored.ViolatingCalls;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.DeploymentWording;
import dev.faultline.harness.search.record.ImagesSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.search.record.StackFailure;
import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.harness.store.VerdictRecord.Violation;
import dev.faultline.harness.store.launch.ShrinkOrigin;
import dev.faultline.harness.verdict.record.Diagnosis;
import dev.faultline.harness.verdict.record.EvidenceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The content of the report's tab "Why" for a run with a violation: its pictures, and what the timeline marks. */
public final class ViolationView {
    private static final int PICTURES_OF_A_KIND_MAX = 4;
    private static final int SENTENCES_MAX = 60;

    private final ReportInput run;
    private final List<Picture> pictures = new ArrayList<>();
    private final List<Line> clues = new ArrayList<>();
    private final Set<Long> wrong = new HashSet<>();
    private FaultTrace trace = FaultTrace.NONE;

    /** A picture's label, the time of its violation and the period that it shows, in nanoseconds. */
    public record Marker(String label, long at, long from, long to) {}

    private ViolationView(ReportInput run) {
        this.run = run;
    }

    public static ViolationView of(ReportInput run) {
        ViolationView why = new ViolationView(run);
        boolean givenUp = run.verdict().causes().stream()
                .limit(1)
                .anyMatch(cause -> cause.code().equals(FailedStarts.GIVEN_UP));
        if (run.invalid() || givenUp) {
            why.collect(new ViolationContextBuilder(run), givenUp);
        }
        return why;
    }

    private void collect(ViolationContextBuilder scenes, boolean givenUp) {
        VerdictRecord verdict = run.verdict();
        ViolationContext scene = scenes.whole();
        ViolatingCalls.calls(run).forEach(call -> wrong.add(run.calls().index(call)));
        verdict.violations().stream()
                .limit(PICTURES_OF_A_KIND_MAX)
                .forEach(violation -> attempt(() -> addCounterexample(scenes, violation)));
        // The counterexample is that of the first finding.
        verdict.findings().stream()
                .filter(found -> found.kind() == VerdictKind.INVALID)
                .skip(pictures.isEmpty() ? 0 : 1)
                .sorted(Comparator.comparing(found -> !found.checker().equals(StackFailure.CRASH)))
                .forEach(found -> addFinding(scene, found));
        if (givenUp) {
            attempt(() -> addFailedStarts(scene));
            clues.add(new Line(Diagnosis.NEXT, verdict.causes().get(0).remedy(), false, -1));
        }
        if (pictures.isEmpty()) {
            pictures.addAll(PictureSelector.of(scene, List.of(), verdict.sentence(), List.of()));
        }
        trace = scene.trace();
        if (!trace.affected().isEmpty()) {
            clues.add(new Line(Diagnosis.TIMING, trace.sentence(), false, -1));
        }
        addDiskStates();
        Optional.ofNullable(verdict.clue()).ifPresent(clue -> clues.add(new Line("Best clue", clue, false, -1)));
        Optional.ofNullable(verdict.logError())
                .ifPresent(error -> clues.add(new Line("Commonest new error", error, false, -1)));
        if (run.invalid()
                && run.proved() > 0
                && run.launch().calls("run")
                && !verdict.violations().isEmpty()
                && !SearchRecord.hasUntimedFaults(new RunFolder(Path.of(run.path())))
                && run.optionalFile(ShrinkOrigin::file, ShrinkOrigin.class).isEmpty()) {
            clues.add(new Line(
                    Diagnosis.NEXT,
                    "Only a rerun proves a cause: “faultline shrink” removes the faults that this violation does not need.",
                    false,
                    -1));
        }
        List<String> others =
                verdict.violations().stream().skip(1).map(Violation::sentence).toList();
        pictures.set(
                0,
                pictures.get(0)
                        .with(List.of(
                                fold(
                                        "In the checkers’ words",
                                        Stream.concat(Stream.of(verdict.sentence()), VerdictProse.story(verdict))
                                                .toList()),
                                fold(Figures.count(others.size(), "more violation", "more violations"), others))));
    }

    /** What the two disk faults nearest to the violation have left. Damage often shows one restart later, so one is too few. */
    private void addDiskStates() {
        run.faults().faults().stream()
                .filter(fault -> !diskState(fault).isEmpty())
                .sorted(Comparator.comparingLong(
                        fault -> Math.abs(fault.injectStart() - pictures.get(0).at())))
                .limit(2)
                .sorted(Comparator.comparingLong(FaultsRecord.Window::injectStart))
                .forEach(fault -> clues.add(
                        new Line(fault.name() + ": " + run.names().in(fault.summary()), diskState(fault), false, -1)));
    }

    private static String diskState(FaultsRecord.Window fault) {
        Map<String, ?> measured =
                fault.proof() == null ? Map.of() : fault.proof().measurements();
        return (listed("The last file calls:", measured.get("calls"))
                        + listed("Unsynced changes:", measured.get("files")))
                .strip();
    }

    private static String listed(String heading, @Nullable Object measurement) {
        return measurement instanceof List<?> items && !items.isEmpty()
                ? items.stream().map(String::valueOf).collect(Collectors.joining("\n", heading + "\n", "\n"))
                : "";
    }

    private void addCounterexample(ViolationContextBuilder scenes, Violation violation) {
        CounterexamplePictures counterexamples = new CounterexamplePictures(run, scenes);
        if (violation.cited().isEmpty()) {
            pictures.add(counterexamples.ofOrder(violation));
            return;
        }
        attempt(() -> {
            List<Evidence> evidence = EvidenceFile.read(folder());
            pictures.addAll(counterexamples.ofCited(violation, evidence));
            evidence.forEach(
                    one -> PictureSelector.affected(scenes.whole(), one).forEach(wrong::add));
        });
        if (pictures.isEmpty()) {
            pictures.addAll(counterexamples.ofCited(violation, List.of()));
        }
    }

    private void addFinding(ViolationContext scene, Found found) {
        int before = pictures.size();
        if (found.checker().equals(FailedStarts.FINDING)) {
            attempt(() -> addFailedStarts(scene));
        } else if (found.checker().equals(ImagesSeen.FINDING)) {
            attempt(() -> SearchRecord.read(folder(), ImagesSeen.class).stream()
                    .flatMap(search -> search.images().failures().stream())
                    .limit(PICTURES_OF_A_KIND_MAX)
                    .forEach(failure -> pictures.add(CrashImagePicture.of(failure, folder()))));
        } else if (List.of(StackFailure.CRASH, StackFailure.UNUSABLE).contains(found.checker())) {
            attempt(() -> StackFailure.in(folder()).stream()
                    .filter(failure ->
                            failure.isConfirmed() && failure.checker().equals(found.checker()))
                    .limit(PICTURES_OF_A_KIND_MAX)
                    .forEach(failure -> pictures.add(new WholeRunPicture(run, scene)
                            .of(failure, SearchRecord.read(folder()).orElseThrow()))));
        } else if (DeploymentWording.isChecker(found.checker())) {
            attempt(() -> SearchRecord.read(folder(), DeploymentSeen.class).stream()
                    .flatMap(search -> ((DeploymentSeen) search.seen()).failures().stream())
                    .filter(failure -> failure.checker().equals(found.checker()))
                    .limit(PICTURES_OF_A_KIND_MAX)
                    .forEach(failure -> pictures.add(new WholeRunPicture(run, scene).of(failure))));
        } else if (found.checker().equals(CheckResultRecord.FINDING)) {
            Map<?, ?> violated = FindingDetail.ANOMALIES.in(found.details()).orElse(Map.of());
            Map<String, List<CheckResultRecord>> byName = run.observed().checks().stream()
                    .filter(result -> violated.containsKey('"' + result.name() + '"')
                            && result.outcome() != CheckResultRecord.Outcome.REQUIRED)
                    .collect(Collectors.groupingBy(CheckResultRecord::name, LinkedHashMap::new, Collectors.toList()));
            byName.values().stream()
                    .limit(PICTURES_OF_A_KIND_MAX)
                    .forEach(results -> attempt(() -> pictures.add(FailedCheckPicture.of(scene, results, run.end()))));
        }
        if (pictures.size() == before) {
            pictures.add(new WholeRunPicture(run, scene).of(found));
        }
    }

    private void addFailedStarts(ViolationContext scene) {
        FailedStarts.read(folder()).nodes().stream()
                .limit(PICTURES_OF_A_KIND_MAX)
                .forEach(failure -> pictures.add(new WholeRunPicture(run, scene).of(failure)));
    }

    /** A damaged file costs only its picture, and the page says so. */
    private void attempt(Runnable part) {
        try {
            part.run();
        } catch (RuntimeException e) {
            clues.add(new Line("A picture could not be drawn", String.valueOf(e.getMessage()), false, -1));
        }
    }

    private RunFolder folder() {
        return new RunFolder(Path.of(run.path()));
    }

    private static Fold fold(String title, List<String> sentences) {
        Stream<String> rest =
                sentences.size() > SENTENCES_MAX ? Stream.of("The rest is in verdict.json.") : Stream.empty();
        return Fold.of(
                title,
                Stream.concat(sentences.stream().limit(SENTENCES_MAX), rest).toList());
    }

    public boolean isEmpty() {
        return pictures.isEmpty();
    }

    /** The first violation in one sentence. */
    public String headline() {
        return pictures.get(0).headline();
    }

    /** One for each picture, in their order. */
    public List<Marker> markers() {
        return pictures.stream()
                .map(picture -> new Marker(
                        picture.label(),
                        picture.at(),
                        picture.views().get(0).from(),
                        picture.views().get(0).to()))
                .toList();
    }

    /** The invocations of all operations that were wrong, lost or duplicated. */
    public Set<Long> wrong() {
        return Collections.unmodifiableSet(wrong);
    }

    public List<Picture> pictures() {
        return List.copyOf(pictures);
    }

    public List<Line> clues() {
        return clues.stream().distinct().toList();
    }

    public FaultTrace trace() {
        return trace;
    }

    public void draw(Html html) {
        html.verbatim(PictureHtml.of(pictures, clues()));
    }
}
