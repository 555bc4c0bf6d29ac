package dev.faultline.cli.run;

import dev.faultline.checkers.input.BadInputException;
import dev.faultline.checkers.input.OptionValueParser;
import dev.faultline.ci.MutedSymptoms;
import dev.faultline.ci.TestCase;
import dev.faultline.cli.ci.BaselineObjectives;
import dev.faultline.cli.ci.JsonOption;
import dev.faultline.cli.ci.ReportOptions;
import dev.faultline.cli.ci.TestName;
import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.options.ResultsOption;
import dev.faultline.cli.options.SparkMasterOption;
import dev.faultline.compose.ComposeFileQueries;
import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.load.live.OnlineChecker;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.run.console.Telling;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.time.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code faultline run}: a test, or several with seeds of their own, each to its verdict. */
@Command(
        name = "run",
        description = {
            "Runs a workload under faults and checks the history.",
            "The exit code is that of the worst verdict among the runs; --expect changes this. A TIME is"
                    + " written as 300ms, 10s or 2m; a bare number is seconds."
        },
        footer = {
            "",
            "Examples:",
            "  # etcd in Docker, under partitions and crashes",
            "  ./faultline run --system etcd --faults partition,kill --time-limit 30",
            "  # a simulated cluster, with 100 seeds",
            "  ./faultline run --system single-leader --faults partition --test-count 100",
            "  # your own Compose file, with a limit on the longest outage",
            "  ./faultline run --system compose.yaml --faults kill --objective 'outage<5s'"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class RunCommand implements Callable<Integer> {
    static final String DRY_RUN = "The options and files are accepted. This was a dry run, so nothing was tested.";

    @Parameters(
            paramLabel = "TEST",
            description =
                    "A file with named tests, their names, patterns or tag:TAG, or both. Default: all tests of the Compose file or faultline.yaml in this directory, unless --system or --client is given. Options override what a test states.")
    List<String> selection = new ArrayList<>();

    @Mixin
    public TestOptions options = new TestOptions();

    @Mixin
    RepetitionOptions runs = new RepetitionOptions();

    @Option(
            names = "--leave-running",
            description = "Leaves the cluster running after the test. The next run in containers removes it.")
    boolean leaveRunning;

    @Option(
            names = "--dry-run",
            description =
                    "Checks the options, the Compose file and the schedule for mistakes, and exits without"
                            + " starting a cluster. For Kubernetes it lists the steps of the run; with --context it also checks your permissions, and lets the API server validate the objects.")
    boolean dryRun;

    @Mixin
    SparkMasterOption machines = new SparkMasterOption();

    @Mixin
    ResultsOption results = new ResultsOption();

    @Option(
            names = "--baseline",
            paramLabel = "RUN",
            description = "The directory of an earlier valid run of the same test. This run uses its seed, and is"
                    + " invalid if recovery or availability is worse by more than --tolerance.")
    @Nullable
    Path baseline;

    @Option(
            names = "--tolerance",
            paramLabel = "METRIC=AMOUNT,...",
            description = "How much worse than --baseline a metric may be. An amount is a time, a percentage of the"
                    + " baseline's value, or percentage points of availability. Unless you override them, recovery"
                    + " may be 2s longer and availability 2%% lower.")
    List<String> tolerances = new ArrayList<>();

    @Mixin
    JsonOption json = new JsonOption();

    @Mixin
    ReportOptions reports = new ReportOptions();

    @Spec
    @Nullable
    CommandSpec spec;

    /** Sentences about all runs. */
    final List<String> notes = new ArrayList<>();

    /** Whether this runs one named test of a file. */
    boolean named;

    /** What the other named tests contribute to the exit code after a signal. */
    int codeOfOthers = ExitCode.VALID;

    /** Whether the test runs in the user's own JVM. */
    boolean embedded;

    Function<Test, ResultPublisher> reporting = test -> ResultPublisher.NONE;

    private List<String> searched = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return reports.around("run", cases -> {
            ParseResult parsed = Objects.requireNonNull(spec).commandLine().getParseResult();
            boolean namesSystem = parsed.hasMatchedOption("--system") || parsed.hasMatchedOption("--client");
            List<ChosenNamedTest> tests = namesSystem && selection.isEmpty()
                    ? List.of()
                    : ChosenNamedTest.select(
                            selection,
                            parsed,
                            cases.andThen(skipped -> console().sentence(skipped.headline())));
            if (!tests.isEmpty()) {
                return NamedTestRunner.execute(tests, this, parsed, cases);
            }
            prepare();
            Optional<String> warning = ComposeFileQueries.fileIn(Path.of(""))
                    .filter(file -> !namesSystem)
                    .map(file -> "WARNING: This tests the built-in etcd, not " + file
                            + ". To test that file, add --system " + file + ", or give it x-faultline.tests.");
            warning.or(options::ignoredGuarantees).ifPresent(notes::add);
            ChosenNamedTest.whyIgnored(options.system).ifPresent(console()::sentence);
            reporting = test -> new ResultPublisher(
                    TestName.of(List.of(), parsed, test.launch()),
                    cases,
                    json.isGiven(),
                    notes,
                    MutedSymptoms.NONE,
                    seed -> Optional.empty());
            int code = execute(options.seed());
            warning.ifPresent(console()::sentence); // The first one has scrolled away by now.
            return code;
        });
    }

    /** Completes the settings before the first run. */
    void prepare() {
        runs.check();
        searched = options.workloadsToSearch();
        searched.stream().findFirst().ifPresent(options::useWorkload);
        TestOptions.raiseDefaultTimeLimit(List.of(options), options.seed()).ifPresent(notes::add);
        notes.addAll(applyBaseline());
    }

    Console console() {
        return json.console();
    }

    /** Adds the baseline's settings and objectives to the test, and returns the sentences that explain them. */
    List<String> applyBaseline() {
        if (baseline == null) {
            if (!tolerances.isEmpty()) {
                throw new IllegalArgumentException("--tolerance: needs --baseline RUN");
            }
            return List.of();
        }
        BaselineObjectives earlier =
                BaselineObjectives.read(results.run(baseline), OptionValueParser.list(String.join(",", tolerances)));
        if (runs.areMany() || (options.seed != null && options.seed != earlier.seed())) {
            throw new IllegalArgumentException("--baseline: compares one run that has the baseline's seed, "
                    + earlier.seed() + ", and so its faults; remove --seed and the options for several runs");
        }
        options.seed = earlier.seed();
        options.use(earlier.complete(options.settings(), options.system()));
        if (!earlier.waitedForFailover()) {
            options.keepFaultTimes();
        }
        earlier.requireSameTest(options.resolve(options.seed()));
        earlier.objectives().forEach(bound -> options.use(options.settings().withText(Setting.OBJECTIVES, bound)));
        return List.of(earlier.sentence());
    }

    /** Checks all input before anything starts, and then executes the runs. */
    int execute(Seed first) throws InterruptedException {
        ProviderSource source = options.source();
        Test test = options.resolve(first);
        ResultPublisher reported = reporting.apply(test);
        if (runs.isGuided() && options.settings().has(Setting.SCHEDULE)) {
            throw new IllegalArgumentException(
                    "--search: guided generates its own schedules from --faults; remove --schedule");
        }
        for (Setting<?> setting : List.of(Setting.TRAP, Setting.FIRST_FAULT, Setting.FINAL_RESTART)) {
            if (runs.isGuided() && !options.settings().isDefault(setting)) {
                throw new IllegalArgumentException(
                        "--search: guided generates its own schedules from --faults; remove " + setting);
            }
        }
        if (runs.isGuided() && test.settings().searchUpgrade()) {
            throw new IllegalArgumentException("--search: guided cannot replay a journey; choose another workload");
        }
        if (dryRun && test.expect() != null) {
            throw new IllegalArgumentException("--expect: a dry run has no verdict; remove --expect or --dry-run");
        }
        if (leaveRunning) {
            source.whyNotLeftRunning().ifPresent(reason -> {
                throw new BadInputException("--leave-running: " + reason + "; remove the option");
            });
        }
        // A sweep discards the runs that have the expected verdict, and with them their symptoms.
        boolean needsSymptoms =
                expected() == VerdictKind.INVALID && !reported.known().equals(MutedSymptoms.NONE);
        boolean atOnce = runs.areMany() && !needsSymptoms && source.hasCapability(Capability.VIRTUAL_TIME);
        if (machines.isGiven() && (!atOnce || runs.isGuided())) {
            machines.refuse("unless --test-count runs several random seeds in simulation");
        }
        Console console = console();
        reported.notes().forEach(console::sentence);
        test.objectives().forEach(objective -> objective.warning().ifPresent(console::sentence));
        if ((dryRun || atOnce) && Boolean.TRUE.equals(test.stopOnViolation())) {
            // Runs that print their steps say this themselves.
            OnlineChecker.whyNot(test.workload(), test.options()).ifPresent(console::line);
        }
        if (dryRun) {
            console.line(Telling.headline(test, source.name()));
            source.describeRun(unsupported ->
                            options.resolve(first, kinds -> unsupported).faults())
                    .forEach(console::line);
            searched.stream()
                    .skip(1)
                    .forEach(name -> console.line("The search goes on with the workload " + name + "."));
            console.line(DRY_RUN);
            reported.cases().accept(TestCase.of(reported.name(), TestCase.Status.SKIPPED, DRY_RUN));
            return ExitCode.VALID;
        }
        Path kept = results.writable();
        RunCommandSeries series = new RunCommandSeries(this, source, test, kept, reported);
        try {
            return atOnce
                    ? series.inParallel()
                    : series.inTurn(searched.stream().skip(1).iterator());
        } catch (RuntimeException e) {
            if (!(e instanceof IllegalArgumentException)) {
                reported.recordCrash(test, e, kept);
            }
            throw e;
        }
    }

    VerdictKind expected() {
        return VerdictKind.expected(options.settings().find(Setting.EXPECT).orElse(null));
    }
}
