package dev.faultline.cli.setup;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.journey.JourneyChecker;
import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.console.GracefulShutdown;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.compose.init.StackObserver;
import dev.faultline.compose.requests.SecretVariables;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.capability.IdleJourney;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.ProviderSource;
import dev.faultline.harness.cluster.fence.FenceReport;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.inject.ExitWatch;
import dev.faultline.harness.run.Runner;
import dev.faultline.harness.run.TestBuilder;
import dev.faultline.harness.run.TestExecutor;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.search.journey.JourneyRehearsal;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.settings.TestSettings;
import dev.faultline.harness.store.FenceFile;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.view.FenceSentences;
import dev.faultline.harness.store.view.RecordedHistoryReader;
import dev.faultline.harness.support.Phase;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.support.StartException;
import dev.faultline.harness.support.StartFailure;
import dev.faultline.harness.support.files.TemporaryFolder;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/** Starts a stack for {@code init} or {@code record}: a run of a few seconds without faults, which is not stored. */
final class StackSmokeRun {
    private static final Duration LOAD = Duration.ofSeconds(5);

    /** Enough to show a cap of 100 rows. */
    private static final int LIST_ROWS = 110;

    private static final Duration RECOVERY_TIME = Duration.ofSeconds(10);

    private final Console console = new Console(System.out);
    private final ProviderSource source;
    private final List<String> services;
    private final Supplier<Test> tests;
    private final List<FenceReport> fences = new ArrayList<>();
    private final Set<String> printed = new HashSet<>();
    private Test test;
    private long runBegan;
    private TestDurations durations = new TestDurations(Duration.ZERO, Duration.ZERO);

    /** Prints all steps of a run, including the routine ones, and notes how long the start took. */
    private final class Steps implements Progress {
        @Override
        public void step(String name, String detail, long millis) {
            if (name.equals("system")) {
                durations = new TestDurations(
                        Duration.ofNanos(Clock.system().nanos() - runBegan), Duration.ofMillis(millis));
            }
            console.step(name, detail, millis);
        }

        @Override
        public void note(String text) {
            console.note(text);
        }

        @Override
        public void inPhase(Optional<Phase> phase) {
            console.inPhase(phase);
        }

        @Override
        public void running(Standing status) {
            console.running(status);
        }
    }

    /** What is done with a stack that has started. */
    private interface Use {
        void accept(Cluster cluster, ServiceStatusReport report, RunFolder folder);
    }

    /** @param services the names of all containers in the file */
    StackSmokeRun(ClassPathOption classPath, SystemUnderTest system, List<String> services) {
        this(classPath, () -> system, services);
    }

    /** @param systems is asked again when an observer has corrected the choice of nodes */
    StackSmokeRun(ClassPathOption classPath, Supplier<SystemUnderTest> systems, List<String> services) {
        this.tests = () -> test(classPath, systems.get());
        this.test = tests.get();
        this.source = classPath.defaultProvider(test.system());
        this.services = services;
    }

    private static Test test(ClassPathOption classPath, SystemUnderTest system) {
        return new TestBuilder(system, IdleJourney.inPlaceOf(classPath.defaultWorkload(List.of(system))))
                .settings(TestSettings.DEFAULTS.with(Setting.LIST_ROWS, LIST_ROWS))
                .with(Setting.TIME_LIMIT, LOAD)
                .with(Setting.RECOVERY_TIME, RECOVERY_TIME)
                .build(Seed.fresh());
    }

    /** Returns 0 if everything answered, and 1 otherwise. If the path of a probe fails, it lists those that answer. */
    int execute(ProbePathSearch paths) throws InterruptedException {
        int code = test.workload() instanceof IdleJourney ? ExitCode.VALID : executeLoad(paths);
        // The journey needs empty volumes of its own, because the load's setup may have taken its steps with once.
        boolean hasJourney = test.system() instanceof TakesOperations clients
                && !clients.declaredOperations(JourneyChecker.NAME).isEmpty();
        return code == ExitCode.VALID && hasJourney
                ? execute(false, this::replayJourney, (report, folder) -> print(report))
                : code;
    }

    private int executeLoad(ProbePathSearch paths) throws InterruptedException {
        return execute(
                true,
                (cluster, report) -> {
                    if (test.workload().name().equals("probe")) {
                        report.suggest(paths.alternatives(test.system(), cluster));
                    }
                },
                this::print);
    }

    @SuppressWarnings("try") // The catch clause takes an interrupted close too.
    private void replayJourney(Cluster cluster, ServiceStatusReport report) {
        report.inspect(cluster);
        Node entry = cluster.node(test.system()
                .topology(cluster.names())
                .entryAmong(cluster.names())
                .get(0));
        try (ClientProcess process = ((TakesOperations) test.system())
                .client(JourneyChecker.NAME, entry, test.options(), RECOVERY_TIME, Path.of(""))) {
            JourneyRehearsal rehearsal = new JourneyRehearsal(process, Clock.system(), StackSmokeRun::requireRunning);
            report.addJourney(new JourneyCheck(
                    rehearsal.outline(), rehearsal.replayWithRepairs(), rehearsal.replayWithRepairs()));
        } catch (Exception e) {
            throw new IllegalStateException("cannot replay the journey: " + e.getMessage(), e);
        }
    }

    private static void requireRunning() {
        if (GracefulShutdown.isEnding()) {
            throw new IllegalStateException("the command was interrupted");
        }
    }

    /** Reports on the services only if they do not start, and returns 0 if a path was found. */
    int find(ProbePathSearch paths) throws InterruptedException {
        return execute(true, (cluster, report) -> paths.search(test.system(), cluster), (report, folder) -> {
            if (!report.passed()) {
                return print(report, folder);
            }
            console.line(paths.settle());
            return paths.isSettled() ? ExitCode.VALID : ExitCode.INVALID;
        });
    }

    /**
     * Hands the stack to the observer without any load, as often as it asks. It reports on the services only if they do not start.
     *
     * @param atFirstStart gets what that start suggests, before the observer begins
     */
    int observe(StackObserver observer, Consumer<TestDurations> atFirstStart) throws InterruptedException {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        int code = repeatFor(
                observer,
                (cluster, report, folder) -> {
                    if (isFirst.getAndSet(false)) {
                        atFirstStart.accept(durations);
                    }
                    Field field = field(cluster);
                    observer.observe(field, new ExitWatch(field, folder), console, GracefulShutdown::isEnding);
                },
                () -> {
                    if (GracefulShutdown.isEnding()) {
                        printStop(observer.derivedSoFar());
                    }
                });
        durations = durations.withLongerStart(observer.waitForPorts());
        return code;
    }

    /** What the latest start of the stack suggests. */
    TestDurations durations() {
        return durations;
    }

    /** What became of the fence in each start of the stack. */
    List<FenceReport> fences() {
        return List.copyOf(fences);
    }

    /** Starts the stack without a load until the observer needs no further start. A job that was taken for a node fails a start. */
    private int repeatFor(StackObserver observer, Use whileUp, Runnable afterwards) throws InterruptedException {
        while (true) {
            int known = observer.corrections();
            BooleanSupplier isCorrected = () -> observer.corrections() > known;
            int code = execute(
                    false,
                    whileUp,
                    cluster -> observer.findJobs(cluster, console),
                    (report, folder) ->
                            report.passed() || isCorrected.getAsBoolean() ? ExitCode.VALID : print(report, folder),
                    afterwards);
            if (code != ExitCode.VALID || !(isCorrected.getAsBoolean() || observer.needsAnotherStart())) {
                return code;
            } else if (isCorrected.getAsBoolean()) {
                test = tests.get();
            }
        }
    }

    private Field field(Cluster cluster) {
        return new Field(cluster, test.system(), test.options(), Clock.system());
    }

    private static void printStop(List<String> derived) {
        System.out.println("stopped: nothing was written"
                + (derived.isEmpty() ? "" : "; these settings were found so far, but their trial is not finished:"));
        derived.forEach(line -> System.out.println(SecretVariables.masked("  " + line)));
    }

    /**
     * Hands the stack to a user without any load. It reports on the services only if they do not start.
     *
     * @param user returns false if no port has opened
     * @param afterwards runs when the stack is removed, also after Ctrl-C
     */
    int lend(StackObserver observer, BiPredicate<Field, ExitWatch> user, Runnable afterwards)
            throws InterruptedException {
        return repeatFor(
                observer,
                (cluster, report, folder) -> {
                    Field field = field(cluster);
                    if (!user.test(field, new ExitWatch(field, folder))) {
                        report.inspect(cluster);
                        report.startFailed("no published port has opened");
                    }
                },
                afterwards);
    }

    private int execute(
            boolean load,
            BiConsumer<Cluster, ServiceStatusReport> whileUp,
            ToIntBiFunction<ServiceStatusReport, RunFolder> conclusion)
            throws InterruptedException {
        return execute(
                load,
                (cluster, report, folder) -> whileUp.accept(cluster, report),
                cluster -> {},
                conclusion,
                () -> {});
    }

    /**
     * Runs the stack once.
     *
     * @param load whether the client runs and each service is examined; otherwise the services only have to start
     * @param whileUp gets the running cluster if all services answered
     * @param afterFailedStart gets the cluster if the services did not start
     * @param conclusion prints the result and returns the exit code
     */
    private int execute(
            boolean load,
            Use whileUp,
            Consumer<Cluster> afterFailedStart,
            ToIntBiFunction<ServiceStatusReport, RunFolder> conclusion,
            Runnable afterwards)
            throws InterruptedException {
        Provider provider = source.ready(test.system().image(test.options()), console);
        try (TemporaryFolder temporary = TemporaryFolder.create("check")) {
            RunFolder folder = new RunFolder(temporary.path());
            ServiceStatusReport report = new ServiceStatusReport(test.system(), services);
            Runner runner = new TestExecutor(test, provider, folder, new Steps(), Clock.system(), false).runner();
            runner.inTemporaryFolder();
            runBegan = Clock.system().nanos();
            AtomicBoolean started = new AtomicBoolean();
            if (!load) {
                runner.beforeLoad(() -> {
                    started.set(true);
                    runner.stop();
                });
            }
            runner.beforeTearDown(cluster -> {
                if (GracefulShutdown.isEnding()) {
                    return;
                }
                if (!started.get()) {
                    report.inspect(cluster);
                }
                if (load ? report.passed() : started.get()) {
                    whileUp.accept(cluster, report, folder);
                } else {
                    afterFailedStart.accept(cluster);
                }
            });
            return GracefulShutdown.awaited(runner::stop, () -> {
                try {
                    run(runner, report);
                    FenceFile.read(folder).ifPresent(this::print);
                } finally {
                    afterwards.run();
                }
                return GracefulShutdown.isEnding() ? ExitCode.UNKNOWN : conclusion.applyAsInt(report, folder);
            });
        }
    }

    private static void run(Runner runner, ServiceStatusReport report) throws InterruptedException {
        try {
            runner.run();
        } catch (RuntimeException e) {
            if (GracefulShutdown.isEnding()) {
                return; // The temporary directory is removed at the same time, so the run cannot store its files.
            }
            if (!report.isInspected()) {
                throw withoutPathsOfLogs(e); // There was no cluster, so the message is all that is known.
            }
            // The report shows the last lines of the logs itself, and their files are not kept.
            report.startFailed(StartFailure.of(e).summary());
        }
    }

    /** The message of a failed start must not name files that are not kept. */
    static RuntimeException withoutPathsOfLogs(RuntimeException e) {
        return e instanceof ProviderException && e.getCause() instanceof StartException start
                ? new ProviderException(
                        start.failure().reason() + start.failure().excerpt(), e)
                : e;
    }

    private void print(FenceReport fence) {
        fences.add(fence);
        FenceSentences sentences = new FenceSentences(fence);
        Stream.of(sentences.blocked(), sentences.remedy(), sentences.limitation())
                .flatMap(Optional::stream)
                .filter(printed::add)
                .forEach(console::line);
    }

    private int print(ServiceStatusReport report, RunFolder folder) {
        if (Files.exists(folder.history())) {
            History history = RecordedHistoryReader.read(folder.history());
            report.add(test.workload(), test.options(), history);
            report.addDetails(folder, history);
        }
        return print(report);
    }

    private int print(ServiceStatusReport report) {
        console.line("");
        report.lines().forEach(console::line);
        return report.passed() ? ExitCode.VALID : ExitCode.INVALID;
    }
}
