package dev.faultline.cli.run;

import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.console.GracefulShutdown;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.fault.ScheduleFile;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.report.Report;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.search.record.CallsSeen;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.launch.CommandPrinter;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.launch.ShrinkOrigin;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.support.files.UncheckedIo;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import dev.faultline.replay.Histories;
import dev.faultline.replay.Violation;
import dev.faultline.shrink.FewerFaults;
import dev.faultline.shrink.FewerFaults.Left;
import dev.faultline.shrink.Harm;
import dev.faultline.shrink.Remains;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a failure in containers to fewer and shorter faults, and measures how often it recurs. Each attempt is stored
 * as a run.
 */
final class ScheduleShrinker {
    /** How long the load continues after the last fault. */
    private static final Duration TAIL = Duration.ofSeconds(5);

    private final RunFolder run;
    private final TestRecord recorded;
    private final List<String> words;
    private final Optional<Duration> violatedAt;
    private final Predicate<VerdictRecord> sameFailure;
    private Map<String, String> variables = Map.of();
    private final Path results;
    private final Console console;
    private final Clock clock = Clock.system();
    private final long end;
    private final Map<List<Scheduled>, Path> failing = new HashMap<>();
    private int tries;
    private @Nullable RunFolder smallestRun;
    private volatile boolean stopped;

    /**
     * @param budget no run begins after that
     * @throws IllegalArgumentException in one line when the run cannot be shrunk
     */
    ScheduleShrinker(RunFolder run, ClassPathOption classPath, Path results, Console console, Duration budget) {
        this(run, classPath, results, console, budget, Harm.of(Json.read(run.verdict(), VerdictRecord.class))::isAllOf);
    }

    /** @param sameFailure what a smaller run must show */
    ScheduleShrinker(
            RunFolder run,
            ClassPathOption classPath,
            Path results,
            Console console,
            Duration budget,
            Predicate<VerdictRecord> sameFailure) {
        this.run = run;
        this.recorded = LoadWaitsRecord.read(run).extend(Json.read(run.test(), TestRecord.class));
        this.words = classPath.in(LaunchRecord.read(run)).words();
        VerdictRecord verdict = Json.read(run.verdict(), VerdictRecord.class);
        this.sameFailure = sameFailure;
        this.violatedAt = Violation.first(verdict, Histories.read(run.shown().history()))
                .flatMap(found -> found.involved().stream()
                        .map(one -> Math.max(one.invokedAt(), one.completedAt()))
                        .max(Long::compare))
                .filter(any -> verdict.findings().get(0).kind() == VerdictKind.INVALID)
                .map(Duration::ofNanos);
        this.results = results;
        this.console = console;
        this.end = clock.nanos() + budget.toNanos();
    }

    /** Sets the variables of the Compose file that a hunt has chosen for the round. */
    ScheduleShrinker with(Map<String, String> given) {
        variables = given;
        return this;
    }

    /** Shrinks the schedule, and returns whether the failure was reproduced. */
    boolean shrink() throws InterruptedException {
        if (CallsSeen.isIn(run)) {
            throw new IllegalArgumentException(
                    "a call-point search cannot be shrunk; run the trap that its verdict names");
        }
        if (SearchRecord.read(run, DeploymentSeen.class).isPresent()) {
            throw new IllegalArgumentException(
                    "a search of a deployment cannot be shrunk; its verdict names the stage or the trap that failed");
        }
        TestOptions options = by(run.schedule());
        ProviderSource source = options.source();
        Test whole = options.resolve(new Seed(recorded.seed()));
        requireSameVariables(whole);
        Provider provider = source.ready(whole.system().image(whole.options()), console);
        List<Scheduled> all = FewerFaults.of(run, whole.system());
        FewerFaults fewer = new FewerFaults(faults -> fails(faults, source, provider), this::over);
        List<Scheduled> early = all.stream()
                .filter(fault ->
                        violatedAt.map(at -> fault.at().compareTo(at) <= 0).orElse(true))
                .toList();
        return GracefulShutdown.byCtrlC(console, () -> stopped = true, () -> report(fewer.left(all, early)));
    }

    /** With other variables, another test would be shrunk. A run that recorded none cannot be checked. */
    private void requireSameVariables(Test test) {
        RecordedVariables then = recorded.variables();
        RecordedVariables now = test.launch().variables();
        if (!then.equals(RecordedVariables.NONE) && !then.equals(now)) {
            throw new IllegalArgumentException("RUN: was created with different environment variables; shrink it with: "
                    + CommandPrinter.print(test.launch()
                            .subcommand("shrink", run.path().toString())
                            .withVariables(then)));
        }
    }

    /** The run that shrinking has left, if it succeeded. */
    Optional<RunFolder> smallest() {
        return Optional.ofNullable(smallestRun);
    }

    /** The load of a schedule is never extended, so its time limit must cover the load that was recorded. */
    private TestOptions by(Path schedule) {
        TestOptions options = ReplayTestBuilder.by(schedule, words);
        options.variables = variables;
        if (LoadWaitsRecord.read(run).extendedTo() != null) {
            options.set(Setting.TIME_LIMIT, Duration.ofSeconds((long) Math.ceil(recorded.timeLimitSeconds())));
        }
        return options;
    }

    private boolean over() {
        return stopped || clock.nanos() >= end;
    }

    private boolean fails(List<Scheduled> faults, ProviderSource source, Provider provider)
            throws InterruptedException {
        tries++;
        TestOptions options = by(written(faults));
        // A shorter run would cut off stages of the rate or the backup, and would make a ramp steeper.
        if (recorded.rateShape() == null && !options.settings().has(Setting.BACKUP_AT)) {
            options.set(Setting.TIME_LIMIT, timeLimit(faults));
        }
        Test test = options.resolve(new Seed(recorded.seed()), source::lacking);
        console.line("");
        console.line("attempt " + tries + ": " + Remains.of(faults));
        SingleRun single = new SingleRun(test, provider, results, false, ExitCode.VALID, console).amongOthers();
        boolean fails = sameFailure.test(single.execute());
        if (fails) {
            single.folder().ifPresent(folder -> failing.put(faults, folder));
        }
        return fails;
    }

    /** Writes the schedule to a permanent file, because the run's command refers to it. */
    private Path written(List<Scheduled> faults) {
        String name = Objects.requireNonNull(run.path().toAbsolutePath().getFileName()) + "-" + tries + ".json";
        return UncheckedIo.get("cannot write to " + results, () -> {
            Path file = Files.createDirectories(results.resolve("shrink")).resolve(name);
            ScheduleFile.write(file, faults);
            return file;
        });
    }

    /** A trap springs at some time after it is armed, and a run without faults needs time for its violation. */
    private Duration timeLimit(List<Scheduled> faults) {
        Duration whole = Duration.ofSeconds((long) Math.ceil(recorded.timeLimitSeconds()));
        Duration open = violatedAt.orElse(whole);
        Duration last = faults.stream()
                .map(fault -> fault.trigger().isPresent() ? Collections.max(List.of(open, fault.end())) : fault.end())
                .max(Duration::compareTo)
                .orElse(open);
        return Duration.ofSeconds(Math.min(whole.toSeconds(), last.plus(TAIL).toSeconds() + 1));
    }

    private boolean report(Optional<Left> found) {
        console.line("");
        if (found.isEmpty()) {
            console.line(
                    over()
                            ? "not shrunk: the failure did not recur before the time ran out (--time-limit)"
                            : "not shrunk: with the same faults, " + FewerFaults.PASSES + " runs in a row passed");
            return false;
        }
        Left left = found.get();
        RunFolder kept = new RunFolder(Objects.requireNonNull(failing.get(left.faults())));
        ShrinkOrigin.write(run, kept);
        UncheckedIo.run(() -> Report.write(kept));
        kept.finished();
        smallestRun = kept;
        console.line("result: " + Remains.of(left.faults()));
        left.rate().ifPresent(rate -> console.line("        " + rate.words()));
        if (!left.faults().isEmpty()) {
            console.line(
                    left.minimal()
                            ? "        without " + (left.faults().size() == 1 ? "it, " : "any one of them, ")
                                    + FewerFaults.PASSES
                                    + " runs in a row passed; if the test still failed half the time, the chance of"
                                    + " that would be 1 in "
                                    + (1 << FewerFaults.PASSES)
                            : "        the time ran out, so a smaller schedule may exist");
        }
        console.line("report: " + kept.report());
        return true;
    }
}
