package dev.faultline.harness.search.record;

import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.checkers.journey.JourneyOutline;
import dev.faultline.harness.search.record.CatchUpsSeen.ObservedLag;
import dev.faultline.harness.search.record.CrashPointsSeen.Pair;
import dev.faultline.harness.search.record.CrashPointsSeen.Point;
import dev.faultline.harness.search.record.SearchFinding.Suspect;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.RegressionTestPrinter;
import dev.faultline.harness.store.view.Omission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code search.json}: what a search of any kind has seen, tried and found. A run has at most one search.
 *
 * @param seen the kind of the search, and what only that kind observes
 * @param unfinished why a search of calls ended early, unless a finding ended it
 * @param leftOut what the search could not try, and how to include it
 * @param notes where the search departed from what was requested
 * @param millis the time of each stage
 */
public record SearchRecord(
        Observed seen,
        List<Trial> trials,
        List<SearchFinding> findings,
        Ending ending,
        @Nullable String unfinished,
        List<Omission> leftOut,
        List<String> notes,
        Map<String, Long> millis) {
    public SearchRecord {
        if (Stream.of(seen, trials, findings, ending, leftOut, notes, millis).anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(
                    "a search needs seen, trials, findings, ending, leftOut, notes and millis");
        }
    }

    /** A search that has left nothing out, and has no notes. */
    public static SearchRecord of(Observed seen, List<Trial> trials, List<SearchFinding> findings, Ending ending) {
        return new SearchRecord(seen, trials, findings, ending, null, List.of(), List.of(), Map.of());
    }

    /** Why a search ended. */
    public enum Ending {
        /** Nothing was left to try. */
        COMPLETE,
        /** It reached its time limit or the largest history that is quick to check, it was stopped, or it could not go on. */
        LIMIT,
        /** Data was missing or wrong. */
        LOSS,
        /** A node logged a fatal message during a trial. */
        FATAL_LOG,
        /** The cluster did not recover or serve again. */
        DAMAGE,
        /** The same after an I/O error or a full disk, after which a node may refuse its data. */
        REFUSAL;

        /** Whether the system has done something wrong. */
        public boolean isFailure() {
            return this == LOSS || this == FATAL_LOG || this == DAMAGE;
        }
    }

    /**
     * What a search knows when it starts.
     *
     * @param points those of an earlier census, whose provocations the search's own census leaves out
     * @param trials those of the hunt's earlier searches, or of the search whose suspect this run repeats
     * @param passed the pairs that earlier hunts have covered, which come after the others
     * @param givesUpEarly whether the run only repeats a suspect, and so ends once a node repeats the error with which it exits
     * @param symptoms those of the earlier searches; a fatal log line with one of them does not end this one
     * @param lags those whose catch-ups the latest search has observed, or has taken over itself
     */
    public record Earlier(
            List<Point> points,
            List<Trial> trials,
            Set<Pair> passed,
            boolean givesUpEarly,
            Set<String> symptoms,
            List<ObservedLag> lags) {
        public static final Earlier NOTHING = new Earlier(List.of(), List.of(), Set.of(), false, Set.of(), List.of());
    }

    /** Whether the search is of this kind. */
    public boolean is(Class<? extends Observed> kind) {
        return kind.isInstance(seen);
    }

    /** Whether the search provokes its points under load, as those of crash points and catch-ups do. */
    public boolean provokes() {
        return is(CrashPointsSeen.class) || is(CatchUpsSeen.class);
    }

    /** @throws ClassCastException if the search is of another kind, as the next three do */
    public CallsSeen calls() {
        return (CallsSeen) seen;
    }

    public CrashPointsSeen crashPoints() {
        return (CrashPointsSeen) seen;
    }

    public CatchUpsSeen catchUps() {
        return (CatchUpsSeen) seen;
    }

    public ImagesSeen images() {
        return (ImagesSeen) seen;
    }

    public SearchRecord with(List<SearchFinding> revised) {
        return new SearchRecord(seen, trials, revised, ending, unfinished, leftOut, notes, millis);
    }

    /** The directories of the stacks other than the run's own that have a trial or a finding, in alphabetical order. */
    public List<String> furtherStacks() {
        return Stream.concat(
                        trials.stream().map(Trial::stack), findings.stream().map(SearchFinding::stack))
                .filter(directory -> !directory.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether a planned trial was not selected, or the search ended before its turn. */
    public boolean leavesTrialsOut() {
        return trials.stream()
                .anyMatch(trial ->
                        trial.outcome() == Trial.Outcome.NOT_SELECTED || trial.outcome() == Trial.Outcome.NOT_TRIED);
    }

    /** The first finding that is of one of these kinds. */
    public Optional<SearchFinding> finding(Set<SearchFinding.Kind> kinds) {
        return findings.stream().filter(found -> kinds.contains(found.kind())).findFirst();
    }

    /** The traps that are known to cause a finding, in the order of the findings. */
    public List<Suspect> culprits() {
        return findings.stream()
                .flatMap(found -> Stream.ofNullable(found.guilty()))
                .toList();
    }

    /** The first of the {@link #culprits}. */
    public Optional<Suspect> guilty() {
        return culprits().stream().findFirst();
    }

    /** Whether this trial had a guilty trap, and the same subject. */
    public boolean isGuilty(Trial trial) {
        return culprits().stream().anyMatch(guilty -> guilty.includes(trial));
    }

    /** The trial in which these traps, and no others, have sprung. A second trap of it may have missed its call. */
    public Optional<Trial> trialOf(Suspect suspect) {
        return trials.stream()
                .filter(trial -> trial.subject().equals(suspect.subject())
                        && !trial.faults().isEmpty())
                .filter(trial -> suspect.trap()
                        .equals(trial.faults().size() < trial.traps().size() ? trial.following() : trial.trap()))
                .findFirst();
    }

    /** The test that repeats these traps without a search. */
    public String testOf(Suspect guilty, String workload, LaunchRecord launch) {
        if (workload.equals(JourneyChecker.NAME)) {
            return RaceSubject.parse(guilty.subject())
                    .map(pair -> RegressionTestPrinter.printForPair(guilty.trap(), pair.held(), pair.rival(), launch))
                    .orElseGet(() -> RegressionTestPrinter.printForStep(
                            guilty.trap(), JourneyOutline.keyOfWrite(guilty.subject()), launch));
        }
        return is(CallsSeen.class)
                ? RegressionTestPrinter.print(guilty.trap(), workload, launch)
                : RegressionTestPrinter.printProvoked(
                        is(CatchUpsSeen.class) ? "survives-catch-up" : "survives-crash-point",
                        guilty.traps(),
                        workload,
                        launch);
    }

    /** Returns empty for a run that was no search, or that was killed. */
    public static Optional<SearchRecord> read(RunFolder folder) {
        return Json.find(file(folder), SearchRecord.class);
    }

    /** Returns empty also for a search of another kind. */
    public static Optional<SearchRecord> read(RunFolder folder, Class<? extends Observed> kind) {
        return read(folder).filter(search -> search.is(kind));
    }

    /** Whether the run has stored a search of calls or of a deployment. No schedule can repeat its faults, and their times blame none. */
    public static boolean hasUntimedFaults(RunFolder folder) {
        return read(folder)
                .filter(search -> search.is(CallsSeen.class) || search.is(DeploymentSeen.class))
                .isPresent();
    }

    public void write(RunFolder folder) {
        Json.write(file(folder), this);
    }

    public static Path file(RunFolder folder) {
        return folder.path().resolve("search.json");
    }
}
