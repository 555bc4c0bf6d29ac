package dev.faultline.cli.internal.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.ci.internal.TestCase;
import dev.faultline.cli.internal.ci.JsonOption;
import dev.faultline.cli.internal.ci.RunResult;
import dev.faultline.cli.internal.console.ExitCode;
import dev.faultline.cli.internal.console.FileLoggingSetup;
import dev.faultline.cli.internal.console.GracefulShutdown;
import dev.faultline.cli.internal.console.PathFormat;
import dev.faultline.cli.internal.options.ClassPathOption;
import dev.faultline.cli.internal.options.ResultsOption;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.fault.internal.trap.ProvokedTrap;
import dev.faultline.harness.option.Amounts;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.report.violation.CrashImagePicture;
import dev.faultline.harness.run.Console;
import dev.faultline.harness.run.Test;
import dev.faultline.harness.run.Version;
import dev.faultline.harness.run.internal.results.TestHistoryRecorder;
import dev.faultline.harness.run.internal.results.TestHistoryRecorder.Ending;
import dev.faultline.harness.run.internal.settings.Setting;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.internal.CatchUpsRecord;
import dev.faultline.harness.store.internal.CommandPrinter;
import dev.faultline.harness.store.internal.LaunchRecord;
import dev.faultline.harness.store.internal.RegressionTestPrinter;
import dev.faultline.harness.store.internal.Symptoms;
import dev.faultline.harness.store.internal.crashimages.CrashImagesRecord;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import dev.faultline.hunt.internal.Findings;
import dev.faultline.hunt.internal.Findings.Violation;
import dev.faultline.hunt.internal.Hunt;
import dev.faultline.hunt.internal.HuntConsoleText;
import dev.faultline.hunt.internal.HuntPage;
import dev.faultline.hunt.internal.HuntRecord;
import dev.faultline.hunt.internal.HuntRecord.Finding;
import dev.faultline.hunt.internal.HuntRecord.Shrunk;
import dev.faultline.hunt.internal.HuntScope;
import dev.faultline.hunt.internal.HuntTotals;
import dev.faultline.hunt.internal.JourneyFindings;
import dev.faultline.hunt.internal.KeptClusters;
import dev.faultline.hunt.internal.Outages;
import dev.faultline.hunt.internal.ResumedHunt;
import dev.faultline.hunt.internal.RoundResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One hunt from its first line to its exit code: the rounds, then repeating and shrinking a violation. */
final class HuntSession {
    private static final int RETRIES_MAX = 3;

    /** A crash-point search that can blame no trial, as when its census fails, is run again as a whole if it took no longer than this. */
    private static final int REPEATED_SEARCH_SECONDS_MAX = 180;

    private static final long NANOS_BETWEEN_WRITES = Duration.ofSeconds(5).toNanos();

    private final HuntScope scope;
    private final HuntTestResolver tests;
    private final ClassPathOption classPath;
    private final Console console;
    private final JsonOption json;
    private final HuntTotals coverage;
    private final Path results;
    private final Seed seed;
    private final LaunchRecord launch;
    private final String command;
    private final Hunt.Limits limits;
    private final Clock clock = Clock.system();
    private final Hunt hunt;
    private final Findings findings;
    private final ResumedHunt continuation;
    private final HuntPage page;
    /** The first simulated round in which the system may have stalled, and what shrinking has left of it. */
    private @Nullable RoundResult stalled;

    private @Nullable Shrunk shrunkStall;
    private int ended;
    private long began;
    private long writtenAt;
    private @Nullable Double seconds;

    /** @param launch repeats the hunt */
    HuntSession(
            HuntScope scope,
            HuntTestResolver tests,
            ClassPathOption classPath,
            Seed seed,
            LaunchRecord launch,
            Hunt.Limits limits,
            Findings findings,
            ResumedHunt continuation,
            JsonOption json) {
        this.json = json;
        this.findings = findings;
        this.scope = scope;
        this.tests = tests;
        this.classPath = classPath;
        this.console = json.console();
        this.coverage = new HuntTotals(scope, continuation);
        this.results = tests.results();
        this.seed = seed;
        this.launch = launch;
        this.command = CommandPrinter.print(launch);
        this.limits = limits;
        this.hunt = new Hunt(scope, tests, seed, limits, findings, clock, this::roundEnded);
        this.continuation = continuation;
        hunt.continueAfter(continuation.passed());
        hunt.onSearchProgress((step, line) -> console.line("  %-10s %s".formatted(step, line)));
        this.page = HuntPage.create(results, clock.wall());
    }

    /** Hunts, and returns the exit code. Ctrl-C stops the rounds and still prints the result. */
    int execute(String name, Test sample, Duration shrinkTime, Consumer<TestCase> cases) throws InterruptedException {
        console.sentence(
                "Faultline " + Version.number() + " · seed " + seed.value() + " · " + HuntConsoleText.headline(scope));
        if (continuation.after() != null) {
            console.sentence("  continuing after the hunt of " + continuation.after()
                    + ": pairs of crash point and effect that have passed ("
                    + continuation.passed().size() + ") come last");
        }
        TestHistoryRecorder history = TestHistoryRecorder.begin(results, "hunt");
        page.writeUnfinished(coverage.record(seed.value(), command, 0, null, List.of()));
        Provider provider = tests.source().ready(scope.system().image(sample.options()), console);
        FileLoggingSetup.to(page.log());
        return GracefulShutdown.byCtrlC(console, hunt::stop, () -> {
            began = clock.nanos();
            writtenAt = began;
            hunt.run(provider, results);
            seconds = elapsed();
            hunt.stoppedSearch().ifPresent(coverage::addStopped);
            Map<Violation, List<String>> examples = findings.examples();
            List<Finding> found = new ArrayList<>();
            for (Map.Entry<Violation, List<String>> example : examples.entrySet()) {
                found.add(investigate(
                        example.getKey(), example.getValue(), provider, shrinkTime.dividedBy(examples.size())));
            }
            if (found.isEmpty() && stalled != null && !shrinkTime.isZero() && !GracefulShutdown.isEnding()) {
                shrinkStall(stalled, shrinkTime);
            }
            HuntRecord record = record(found);
            cases.accept(testCase(name, record));
            page.write(record, shrunkStall);
            json.print(() -> json(name, record));
            history.add(name, scope.system(), ending(record), hunt.images(), coverage.passedOn());
            history.publish();
            return finish(record);
        });
    }

    private double elapsed() {
        return seconds != null ? seconds : (clock.nanos() - began) / 1e9;
    }

    private HuntRecord record(List<Finding> found) {
        Double share = limits.realTime() ? hunt.loadSeconds() / elapsed() : null;
        return coverage.record(seed.value(), command, elapsed(), share, found);
    }

    private void roundEnded(RoundResult round) {
        coverage.add(round);
        ended++;
        if (stalled == null && !limits.realTime() && round.suspicious() && !round.violated() && round.run() != null) {
            stalled = round;
        }
        if (limits.realTime() || round.run() != null) {
            HuntConsoleText.round(round).forEach(console::line);
        } else {
            String rounds = round.number() + (round.number() == 1 ? " round" : " rounds");
            console.move(elapsed() * 1e3 / limits.budget().toMillis(), elapsed(), rounds);
        }
        if (!round.symptoms().isEmpty() || clock.nanos() - writtenAt > NANOS_BETWEEN_WRITES) {
            writtenAt = clock.nanos();
            page.writeUnfinished(record(findings.examples().entrySet().stream()
                    .map(example -> coverage.finding(example.getKey().round(), example.getValue()))
                    .toList()));
        }
    }

    /** Whatever goes wrong here, the violation that was found is still reported. */
    private Finding investigate(Violation violation, List<String> symptoms, Provider provider, Duration shrinkTime)
            throws InterruptedException {
        Finding finding = coverage.finding(violation.round(), symptoms);
        boolean searched = ProvokedTrap.areIn(violation.test().settings().get(Setting.TRAP));
        if (finding.retries() > 0 || (searched && violation.round().seconds() > REPEATED_SEARCH_SECONDS_MAX)) {
            return finding;
        }
        int retries = 0;
        boolean recurred = false;
        Shrunk shrunk = null;
        String cause = null;
        Predicate<VerdictRecord> same = verdict -> !Collections.disjoint(Outages.orViolations(verdict), symptoms);
        try {
            int most = searched ? 1 : RETRIES_MAX;
            for (int attempt = 1; !recurred && attempt <= most && !GracefulShutdown.isEnding(); attempt++) {
                console.line("");
                console.line("running round " + violation.round().number() + " again, attempt " + attempt);
                VerdictRecord verdict = again(violation.test(), provider);
                recurred = same.test(verdict);
                retries = recurred ? attempt : retries + (wasInterrupted(false) || !hadLoad(verdict) ? 0 : 1);
            }
            if (recurred && !searched && !shrinkTime.isZero() && !GracefulShutdown.isEnding()) {
                shrunk = shrink(violation, same, shrinkTime)
                        .filter(small -> same.test(Json.read(small.verdict(), VerdictRecord.class)))
                        .map(this::shrunk)
                        .orElse(null);
            }
            if (!recurred && !violation.earlier().isEmpty() && !GracefulShutdown.isEnding()) {
                retries++;
                recurred = afterEarlierRounds(violation, provider).filter(same).isPresent();
                retries -= wasInterrupted(recurred) ? 1 : 0;
                cause = recurred ? "it needs the earlier rounds on its cluster; to repeat them, run " + command : null;
            }
        } catch (RuntimeException e) {
            FileLoggingSetup.keep(e);
            console.line("cannot repeat or shrink the round: " + e.getMessage());
        }
        return new Finding(violation.round(), symptoms, finding.optionalFaults(), retries, recurred, shrunk, cause);
    }

    /** An attempt that Ctrl-C has cut short says nothing about whether the finding recurs. */
    private static boolean wasInterrupted(boolean recurred) {
        return !recurred && GracefulShutdown.isEnding();
    }

    /** An attempt in which no operation succeeded says nothing either. */
    private static boolean hadLoad(VerdictRecord verdict) {
        return verdict.operations().values().stream().anyMatch(counts -> counts.ok() > 0);
    }

    private Optional<VerdictRecord> afterEarlierRounds(Violation violation, Provider provider)
            throws InterruptedException {
        console.line("");
        console.line("running round " + violation.round().number() + " again, after the earlier rounds on its cluster ("
                + violation.earlier().size() + ")");
        List<Test> all = new ArrayList<>(violation.earlier());
        all.add(violation.test());
        return KeptClusters.repeat(all, provider, results, GracefulShutdown::isEnding);
    }

    private void shrinkStall(RoundResult round, Duration time) throws InterruptedException {
        console.line("");
        console.line("shrinking round " + round.number());
        try {
            shrunkStall = shrinkSimulated(folder(round), time).map(this::shrunk).orElse(null);
        } catch (RuntimeException e) {
            FileLoggingSetup.keep(e);
            console.line("cannot shrink the round: " + e.getMessage());
        }
    }

    private Optional<RunFolder> shrinkSimulated(RunFolder run, Duration time) throws InterruptedException {
        SimulationShrinker failure = new SimulationShrinker(results, console, time);
        failure.of(run, classPath);
        return failure.smallest();
    }

    private static RunFolder folder(RoundResult round) {
        return new RunFolder(Path.of(Objects.requireNonNull(round.run())));
    }

    private VerdictRecord again(Test test, Provider provider) throws InterruptedException {
        return new SingleRun(test, provider, results, false, ExitCode.INVALID, console)
                .amongOthers()
                .execute();
    }

    private Optional<RunFolder> shrink(Violation violation, Predicate<VerdictRecord> same, Duration time)
            throws InterruptedException {
        RunFolder run = folder(violation.round());
        if (!limits.realTime()) {
            return shrinkSimulated(run, time);
        }
        if (violation.test().faults().isEmpty()) {
            return Optional.empty(); // In containers, shrinking removes only faults.
        }
        ScheduleShrinker schedule =
                new ScheduleShrinker(run, classPath, results, console, time, same).with(violation.variables());
        schedule.shrink();
        return schedule.smallest();
    }

    private Shrunk shrunk(RunFolder run) {
        return new Shrunk(run.path().toString(), CommandPrinter.print(LaunchRecord.read(run)));
    }

    private Ending ending(HuntRecord record) {
        List<String> symptoms =
                record.kind() == VerdictKind.UNKNOWN && record.findings().isEmpty()
                        ? List.of(Symptoms.folded(record.sentence()))
                        : record.findings().stream()
                                .flatMap(finding -> finding.symptoms().stream())
                                .toList();
        return new Ending(record.verdict(), record.kind() == VerdictKind.VALID, symptoms, record.seed(), page.folder());
    }

    private ObjectNode json(String name, HuntRecord record) {
        ObjectNode result = JsonNodeFactory.instance
                .objectNode()
                .put("test", name)
                .put("seed", record.seed())
                .put("verdict", record.verdict())
                .put("passed", record.kind() == VerdictKind.VALID)
                .put("cause", Secrets.mask(record.sentence()))
                .put("report", page.page().toString())
                .put("command", command);
        ending(record).symptoms().forEach(result.putArray("symptoms")::add);
        record.notCovered().forEach(result.putArray("notChecked")::add);
        result.putArray("findings")
                .addAll(record.findings().stream()
                        .map(finding -> RunResult.json(folder(finding.round())))
                        .toList());
        return result;
    }

    private TestCase testCase(String name, HuntRecord record) {
        Finding finding = record.finding();
        String again = finding == null ? command : ResultsOption.addedTo(finding.shortestCommand(), results);

        return new TestCase(
                name,
                TestCase.Status.of(record.verdict(), VerdictKind.VALID.word()),
                record.verdict(),
                record.sentence(),
                HuntConsoleText.result(record, limits.keepGoing()).stream()
                        .filter(line -> line.startsWith(" "))
                        .map(String::strip)
                        .toList(),
                List.of(),
                List.of(),
                (finding == null ? page.page() : folder(finding.round()).report()).toString(),
                again,
                record.seconds());
    }

    private void print(Finding finding, HuntRecord record) {
        if (record.findings().size() > 1) {
            console.line("");
            console.sentence(
                    "round " + finding.round().number() + ": " + finding.round().reason());
            HuntConsoleText.notes(finding).forEach(note -> console.sentence("  " + note));
        }
        console.line("shows:  " + HuntConsoleText.symptoms(finding, record));
        List<CrashImagesRecord.Failure> images = finding.round().failedImages(finding.symptoms());
        if (images.isEmpty() && finding.cause() != null) {
            console.line("cause:  " + finding.cause());
        }
        for (CrashImagesRecord.Failure image : images) {
            console.line("cause:  " + image.diagnosis() + (images.size() > 1 ? " (" + image.key() + ")" : ""));
            CrashImagePicture.startScript(image, folder(finding.round()))
                    .ifPresent(start -> console.command("start:  sh " + Words.inShell(start.toString())));
        }
        JourneyFindings.of(finding.round(), finding.symptoms(), scope)
                .tests(folder(finding.round()))
                .forEach(test -> console.command("test:   " + test));
        LaunchRecord ofRound = LaunchRecord.read(folder(finding.round()));
        Optional<String> guilty = finding.round().observed().catchUps().map(CatchUpsRecord::guilty);
        guilty.ifPresent(trap -> console.command("test:   "
                + RegressionTestPrinter.printForCatchUp(trap, finding.round().workload(), ofRound)));
        console.line("report: " + folder(finding.round()).report());
        // The order of a search depends on the hunt's earlier searches, so its command would not repeat it.
        console.command("again:  "
                + commandOf(guilty.map(
                                trap -> ofRound.with(Setting.TRAP.name(), trap).without(Setting.TIME_LIMIT.name()))
                        .orElse(ofRound)));
        printSmallest(finding.round(), finding.shrunk());
    }

    private String commandOf(LaunchRecord run) {
        return CommandPrinter.forConsole(ResultsOption.addedTo(run, results));
    }

    private void printSmallest(RoundResult round, @Nullable Shrunk shrunk) {
        if (shrunk != null) {
            console.command("shrunk: " + commandOf(LaunchRecord.read(new RunFolder(Path.of(shrunk.run())))));
        }
        if (!limits.realTime()) {
            String run = PathFormat.fromTop(shrunk == null ? folder(round).path() : Path.of(shrunk.run()));
            console.command("trace:  " + Words.inShell(List.of(PathFormat.program(), "replay", run, "--story")));
        }
    }

    private int finish(HuntRecord record) {
        console.line("");
        Finding finding = record.finding();
        boolean neverRan =
                !record.rounds().isEmpty() && record.rounds().stream().allMatch(RoundResult::crashed);
        if (finding == null
                && !neverRan
                && !scope.hasOnlyJourney()
                && limits.rounds() != Integer.MAX_VALUE
                && ended < limits.rounds()
                && !GracefulShutdown.isEnding()) {
            console.line("stopped after " + ended + " of " + limits.rounds() + " rounds, because the --budget of "
                    + Amounts.text(limits.budget()) + " was used up");
        }
        HuntConsoleText.result(record, limits.keepGoing()).forEach(console::sentence);
        record.findings().forEach(each -> print(each, record));
        if (finding == null) {
            console.command("again:  " + CommandPrinter.forConsole(launch));
            if (stalled != null) {
                printSmallest(stalled, shrunkStall);
            }
        }
        console.line("page:   " + page.page());
        return neverRan ? ExitCode.CRASHED : ExitCode.of(record.verdict());
    }
}
