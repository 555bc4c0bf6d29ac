package dev.faultline.harness.run;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Judgement;
import dev.faultline.checkers.verdict.Losses;
import dev.faultline.checkers.verdict.TellsLosses;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.report.Report;
import dev.faultline.harness.run.internal.verdict.Results;
import dev.faultline.harness.run.internal.verdict.Rules;
import dev.faultline.harness.run.internal.verdict.StoredRun;
import dev.faultline.harness.run.judge.Earlier;
import dev.faultline.harness.run.judge.HistoryWindow;
import dev.faultline.harness.run.judge.NamedVerdict;
import dev.faultline.harness.run.judge.Narrowing;
import dev.faultline.harness.run.judge.ReplayScript;
import dev.faultline.harness.run.judge.ResultsEdn;
import dev.faultline.harness.run.judge.VerdictRecords;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.internal.ServiceNames;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a stored run using only its files, and writes the verdict and the report next to them. */
public final class Judge {
    private static final Logger LOG = LoggerFactory.getLogger(Judge.class);

    private final SystemUnderTest system;
    private final Workload<?> workload;
    private final Options options;
    private final Clock clock;
    private final long windowBytes;

    public Judge(SystemUnderTest system, Workload<?> workload, Options options, Clock clock) {
        this(system, workload, options, clock, HistoryWindow.BYTES);
    }

    Judge(SystemUnderTest system, Workload<?> workload, Options options, Clock clock, long windowBytes) {
        this.windowBytes = windowBytes;
        this.system = system;
        this.workload = workload;
        this.options = options;
        this.clock = clock;
    }

    /** A checker that measures the whole run, however long it is, and needs the memory for that. */
    public Judge withoutWindow() {
        return new Judge(system, workload, options, clock, Long.MAX_VALUE);
    }

    /**
     * Checks the run and writes the verdict, results, metrics and report into its directory.
     *
     * @throws IllegalArgumentException when a file of the run is damaged, in one line
     */
    public VerdictRecord judge(RunFolder folder) {
        VerdictRecord verdict = withoutReport(folder);
        draw(folder);
        return verdict;
    }

    /** Like {@link #judge}, but writes no report; meant for large batches of runs. */
    public VerdictRecord withoutReport(RunFolder folder) {
        long began = clock.nanos();
        StoredRun run = new StoredRun(system, workload, options, folder, windowBytes);
        TestRecord test = run.test();
        Results results = Rules.check(run);
        long millis = (clock.nanos() - began) / 1_000_000;
        ServiceNames names = new ServiceNames(test.topology());
        VerdictRecord explained =
                record(results.judgement(), run.history(), run.earlier(), names.withLeaders(run.faults()), millis);
        VerdictRecord verdict = NamedVerdict.of(results.addTo(explained), names, run.history());
        Json.write(folder.verdict(), verdict);
        Json.write(folder.metrics(), run.metrics());
        write(folder.results(), ResultsEdn.print(verdict) + "\n");
        write(folder.replay(), ReplayScript.of(test));
        if (!folder.replay().toFile().setExecutable(true)) {
            LOG.warn("{} cannot be made executable", folder.replay());
        }
        return verdict;
    }

    private VerdictRecord record(
            Judgement judgement, History history, Earlier earlier, FaultsRecord faults, long millis) {
        String claim = workload.checker(options).claim();
        VerdictRecords records = new VerdictRecords(judgement, history, earlier, faults, claim, millis);
        if (!(judgement.verdict() instanceof Invalid invalid)) {
            return records.plain();
        }
        if (!(invalid.witness() instanceof LinearizabilityWitness witness)) {
            return invalid.witness().cited().isEmpty()
                    ? records.plain()
                    : records.told(invalid.witness(), lost(history));
        }
        History narrowed = Narrowing.toProvedCuts(history, faults, workload.reads());
        return workload.checker(options).check(narrowed) instanceof Invalid again
                        && again.witness() instanceof LinearizabilityWitness clearer
                ? records.notLinearizable(clearer, narrowed, witness)
                : records.notLinearizable(witness, history, witness);
    }

    private List<Operation> lost(History history) {
        return workload.checker(options) instanceof TellsLosses checker
                ? checker.losses(history).map(Losses::lost).orElse(List.of())
                : List.of();
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** A report that cannot be drawn changes no verdict. */
    private static void draw(RunFolder folder) {
        try {
            Report.write(folder);
        } catch (IOException | RuntimeException e) {
            LOG.error("the report could not be rendered", e);
        }
    }
}
