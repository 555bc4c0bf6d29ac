package dev.faultline.cli.run;

import dev.faultline.ci.TestCase;
import dev.faultline.ci.TestCase.Status;
import dev.faultline.cli.ci.TestName;
import dev.faultline.cli.console.ErrorReport;
import dev.faultline.cli.console.ExitCode;
import dev.faultline.cli.console.GracefulShutdown;
import dev.faultline.cli.console.PathFormat;
import dev.faultline.cli.options.ClassPathOption;
import dev.faultline.harness.fault.trap.Traps;
import dev.faultline.harness.run.console.Console;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.store.RecordedVariables;
import dev.faultline.harness.store.RunStatus;
import dev.faultline.harness.store.VerdictKind;
import dev.faultline.harness.store.history.TestHistory;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Seed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Runs the named tests of a file, for the {@code run} command and for JUnit. */
public final class NamedTestRunner {
    /** The result of a test in the user's JVM, with the seed and the variables that repeat it. */
    public record Ended(TestCase result, long seed, RecordedVariables variables) {}

    private NamedTestRunner() {}

    /** Validates all tests, runs them in turn, prints a table, and returns the worst exit code. */
    static int execute(List<ChosenNamedTest> tests, RunCommand given, ParseResult typed, Consumer<TestCase> cases)
            throws InterruptedException {
        List<RunCommand> runs = tests.stream()
                .map(test -> test.toRun(optionsFor(test, given, typed), given.options.classPath))
                .toList();
        Console console = given.console();
        List<TestCase> ended = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        int worst = ExitCode.VALID;
        for (int i = 0; i < tests.size(); i++) {
            ChosenNamedTest test = tests.get(i);
            RunCommand run = runs.get(i);
            String name = TestName.ofOverridden(
                    test.name(), typed, run.options.resolve(run.options.seed()).launch());
            Consumer<TestCase> report = cases.andThen(ended::add);
            if (GracefulShutdown.isEnding()) {
                report.accept(TestCase.of(name, Status.ERROR, "The command was stopped before this test."));
                worst = ExitCode.worst(worst, ExitCode.UNKNOWN);
                continue;
            }
            console.line("test " + (i + 1) + " of " + tests.size() + ": " + name);
            run.reporting = any -> results(test, name, run, report);
            run.codeOfOthers = i + 1 == tests.size() ? worst : ExitCode.worst(worst, ExitCode.UNKNOWN);
            if (given.dryRun) {
                run.options.set(Setting.EXPECT, null);
            }
            worst = ExitCode.worst(worst, executeAlone(run, name, report));
            TestHistory.read(run.results.folder())
                    .track(name)
                    .ifPresent(track -> remarks.addAll(test.knownBugs().remarks(track)));
            console.line("");
        }
        if (!given.dryRun) {
            printTable(TestCase.byName(ended), console);
            remarks.forEach(console::sentence);
        }
        return worst;
    }

    /**
     * A shard or a sample of a whole file concerns only its searches at calls. A test that the command names must support it. One that
     * expects a violation is not split, because it would fail in each shard that lacks the violation's point.
     */
    private static List<OptionSpec> optionsFor(ChosenNamedTest test, RunCommand given, ParseResult typed) {
        Traps own = Traps.parse(test.declared().options().getOrDefault(Setting.TRAP.name(), List.of()));
        boolean whole = !own.planTrials()
                && !typed.hasMatchedOption(Setting.TRAP.name())
                && !given.selection.contains(test.name());
        boolean unsplit = !given.selection.contains(test.name())
                && test.declared()
                        .options()
                        .getOrDefault(Setting.EXPECT.name(), List.of())
                        .contains(VerdictKind.INVALID.word());
        return typed.matchedOptionsSet().stream()
                .filter(option -> !unsplit || !option.longestName().equals(Setting.SHARD.name()))
                .filter(option -> !whole || !Setting.selectsTrials(option.longestName()))
                .toList();
    }

    /** A test that cannot start does not keep the others from running. */
    private static int executeAlone(RunCommand run, String name, Consumer<TestCase> report)
            throws InterruptedException {
        try {
            return run.execute(run.options.seed());
        } catch (RuntimeException e) {
            String verdict = e instanceof IllegalArgumentException ? "" : RunStatus.CRASHED.word();
            report.accept(
                    TestCase.of(name, Status.ERROR, verdict, ErrorReport.firstLine(String.valueOf(e.getMessage()))));
            return ErrorReport.print(e);
        }
    }

    private static ResultPublisher results(
            ChosenNamedTest test, String name, RunCommand run, Consumer<TestCase> cases) {
        SystemUnderTest system = run.options.resolve(run.options.seed()).system();
        String program =
                run.embedded ? "faultline" : PathFormat.program(); // A user's project has no launcher of its own.
        return new ResultPublisher(
                name,
                cases,
                run.json.isGiven(),
                run.notes,
                test.knownBugs(),
                seed -> name.equals(test.name())
                        ? Optional.of(test.launch(program, seed, system, run.options.classPath))
                        : Optional.empty());
    }

    private static void printTable(List<TestCase> tests, Console console) {
        for (TestCase test : tests) {
            boolean passed = test.status() == Status.PASSED;
            String verdict = test.verdict().isEmpty()
                    ? RunStatus.NOT_RUN.label()
                    : test.verdict().toUpperCase(Locale.ROOT);
            console.line(String.format("  %-6s  %-7s  %s", passed ? "ok" : "FAILED", verdict, test.name()));
            if (!passed) {
                test.mismatches().forEach(line -> console.line("          " + line));
            }
        }
    }

    /**
     * The validated tests of a file, by name. Each call runs its test once, and leaves the JVM's logging and exit code alone.
     *
     * @param seed replaces the tests' own, like {@code --seed}
     */
    public static Map<String, Callable<Ended>> embedded(Path file, Path results, Optional<Long> seed)
            throws IOException {
        Map<String, Callable<Ended>> tests = new LinkedHashMap<>();
        for (ChosenNamedTest test : ChosenNamedTest.allIn(file)) {
            Optional<TestCase> skipped = test.skipped(/* inNightly= */ false);
            if (skipped.isPresent()) {
                tests.put(test.name(), () -> new Ended(skipped.orElseThrow(), 0, RecordedVariables.NONE));
                continue;
            }
            RunCommand run = test.toRun(List.of(), new ClassPathOption());
            run.results.given = results;
            run.embedded = true;
            seed.ifPresent(given -> run.options.seed = given);
            tests.put(test.name(), () -> {
                List<TestCase> ended = new ArrayList<>();
                run.reporting = any -> results(test, test.name(), run, ended::add);
                Seed chosen = run.options.seed();
                run.execute(chosen);
                // A call-point search can have a result for each workload, and the worst one decides.
                TestCase result = TestCase.byName(ended).get(0);
                return new Ended(result, chosen.value(), test.variablesToRepeat(run.options.system()));
            });
        }
        return tests;
    }
}
