package dev.faultline.cli.internal.results;

import dev.faultline.cli.internal.console.ExitCode;
import dev.faultline.cli.internal.console.Places;
import dev.faultline.cli.internal.options.ClassPathOption;
import dev.faultline.cli.internal.options.ResultsOption;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.option.Words;
import dev.faultline.harness.report.Index;
import dev.faultline.harness.run.Console;
import dev.faultline.harness.run.Judge;
import dev.faultline.harness.run.Telling;
import dev.faultline.harness.run.internal.routing.Routing;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code faultline analyze}: judges a stored run again, also one that was cut short. */
@Command(
        name = "analyze",
        description = {
            "Checks a stored run again and regenerates its report.",
            "It needs no cluster. If Faultline was killed during the run, it checks what was recorded until then.",
            "The exit code reflects the new verdict, and ignores any --expect option of the original run."
        },
        mixinStandardHelpOptions = true)
public final class AnalyzeCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "RUN",
            description = "The run's directory, or the word latest for the run that finished last. Default: the run"
                    + " that"
                    + " started last.")
    @Nullable
    Path run;

    @Mixin
    ClassPathOption classPath = new ClassPathOption();

    @Mixin
    ResultsOption results = new ResultsOption();

    @Override
    public Integer call() {
        RunFolder folder = new RunFolder(existing(results.run(run)));
        if (!Files.exists(folder.test()) || !Files.exists(folder.history())) {
            throw new IllegalArgumentException(
                    "RUN: " + folder.path() + " contains no run to check: test.json or history.edn is missing");
        }
        TestRecord test = Json.read(folder.test(), TestRecord.class);
        ClassPathOption known = classPath.orOf(test.command());
        SystemUnderTest system = Files.exists(folder.system())
                ? RecordedSystem.of(test)
                : Words.lookUp("test.json, system", "system", test.system(), known.systems());
        Workload<?> workload = Words.lookUp("test.json, workload", "workload", test.workload(), known.workloads());
        Options options = Options.resolve(
                Routing.withOptionsOf(system, workload, test.options().keySet()), test.options());
        Clock clock = Clock.system();
        VerdictRecord verdict = new Judge(system, workload, options, clock).judge(folder);
        folder.keptIn(test.system() + "-" + test.workload()).ifPresent(kept -> Index.refresh(kept, clock.wall()));
        Telling.verdict(new Console(System.out), folder, verdict);
        return ExitCode.of(verdict.verdict());
    }

    /** The folder itself, not a link that points at another one tomorrow. */
    private static Path existing(Path path) {
        try {
            return Places.fromHere(path.toRealPath());
        } catch (IOException e) {
            throw new IllegalArgumentException("RUN: no run directory at " + path, e);
        }
    }
}
