package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.picture.WitnessToEvidence;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Judgement;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.fault.record.CrashPoints;
import dev.faultline.harness.store.CauseGroup;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FenceFile;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Reason;
import dev.faultline.harness.store.launch.ComposeInputs;
import dev.faultline.harness.store.launch.LaunchRecord;
import dev.faultline.harness.store.view.NodeServiceNames;
import dev.faultline.harness.support.files.DamagedFileException;
import dev.faultline.harness.support.files.SafeFiles;
import dev.faultline.harness.support.files.WriteFailedException;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.verdict.explain.CounterexampleRefiner;
import dev.faultline.harness.verdict.explain.PostFaultErrorFinder;
import dev.faultline.harness.verdict.explain.ReplayScript;
import dev.faultline.harness.verdict.explain.ResultsEdn;
import dev.faultline.harness.verdict.explain.ServiceNameRewriter;
import dev.faultline.harness.verdict.explain.TerminalSanitizer;
import dev.faultline.harness.verdict.explain.VerdictRecordFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the rules to a stored run, explains the verdict, and writes it into the run's directory with the metrics. */
public final class VerdictWriter {
    private static final Logger LOG = LoggerFactory.getLogger(VerdictWriter.class);

    private VerdictWriter() {}

    /** @param began the reading of the clock before the run's files were read */
    public static VerdictRecord write(StoredRun run, Clock clock, long began) {
        VerdictRecord verdict = writeVerdict(run, clock, began);
        writeRest(run, verdict);
        return verdict;
    }

    /** Writes only {@code verdict.json}. */
    public static VerdictRecord writeVerdict(StoredRun run, Clock clock, long began) {
        TestRecord test = run.test();
        VerdictResults results = VerdictResults.of(run);
        long millis = (clock.nanos() - began) / 1_000_000;
        NodeServiceNames names = new NodeServiceNames(test.topology());
        Verdict outcome = results.judgement().verdict();
        FenceRemarks fence = new FenceRemarks(FenceFile.read(run.folder()));
        List<Reason> causes = fence.before(NeverServedRule.withoutConsequences(
                run, results.causes(unlessFailing(() -> CpuStarvation.notice(run), Optional.empty()))));
        VerdictRecord explained = explain(run, results.judgement(), causes, names.withLeaders(run.faults()), millis);
        // The errors of a search of a deployment may come from a stage that nothing was claimed of.
        boolean readsErrors = run.deployment().isEmpty();
        List<RuleResult.Remark> hints = new ArrayList<>();
        if (readsErrors) {
            hints.addAll(unlessFailing(() -> ClientDeclarationHints.of(run, explained), List.of()));
        }
        hints.addAll(unlessFailing(() -> UnsupportedSyncCaveat.of(run, outcome), List.of()));
        hints.addAll(fence.beside(causes));
        if (readsErrors && outcome instanceof Valid) {
            hints.addAll(unlessFailing(() -> ErrorReplyRemarks.of(run), List.of()));
        }
        boolean didNotServe = !run.faults().faults().isEmpty()
                && causes.stream().limit(1).anyMatch(cause -> cause.group() == CauseGroup.SYSTEM);
        boolean isLasting = didNotServe && causes.get(0).code().equals(Cause.OUTAGE_AFTER_FAULTS.code());
        Optional<String> logError = readsErrors && (outcome instanceof Invalid || didNotServe)
                ? unlessFailing(
                        () -> PostFaultErrorFinder.commonest(
                                run.folder(), test, run.faults(), isLasting, Excerpts::line),
                        Optional.empty())
                : Optional.empty();
        VerdictRecord remarked = results.addTo(
                explained, causes, hints, logError.map(TerminalSanitizer::line).orElse(null));
        VerdictRecord today =
                ServiceNameRewriter.of(remarked, names, run.window().history());
        VerdictRecord verdict = run.original()
                .map(original -> original.combinedWith(today, results.notCheckedAgain()))
                .orElse(today);
        Json.write(run.folder().verdict(), verdict);
        return verdict;
    }

    /** Writes the files that {@link #writeVerdict} leaves out. */
    public static void writeRest(StoredRun run, VerdictRecord verdict) {
        RunFolder folder = run.folder();
        Json.write(folder.metrics(), unlessFailing(run::metrics, MetricsRecord.none()));
        run.recovery().ifPresent(samples -> samples.write(folder));
        OwnLoadSamples.compare(run).write(folder);
        SafeFiles.write(folder.results(), ResultsEdn.print(verdict) + "\n");
        if (!ReplayScript.isPacked(folder)) {
            SafeFiles.write(
                    folder.replay(),
                    ReplayScript.of(
                            LaunchRecord.read(folder),
                            ComposeInputs.read(folder)
                                    .map(ComposeInputs::secrets)
                                    .orElse(List.of())));
        }
        if (!folder.replay().toFile().setExecutable(true)) {
            LOG.warn("{} cannot be made executable", folder.replay());
        }
    }

    private static VerdictRecord explain(
            StoredRun run, Judgement judgement, List<Reason> causes, FaultsRecord faults, long millis) {
        History history = run.window().history();
        String claim = run.ownLoad().withoutClient()
                ? "only probed the port while your own load ran"
                : run.reliesOnChecks() ? "only measured availability" : DataRules.claim(run);
        int crashes = CrashPoints.read(run.folder()).firstStart().size();
        // A call-point search blames a fault by repeating it. Timing would mislead there: a trap lies inside its
        // operation, or hits the background work after it.
        FaultsRecord cited = judgement.verdict() instanceof Invalid && CallPointRules.isSearch(run)
                ? new FaultsRecord(List.of(), faults.recovery(), faults.incidents(), List.of(), faults.crashes())
                : faults;
        VerdictRecordFactory records =
                new VerdictRecordFactory(judgement, history, run.window().earlier(), cited, crashes, claim, millis);
        if (judgement.verdict() instanceof Valid && run.deployment().isPresent()) {
            return records.valid(run.deployment().get().held());
        }
        VerdictRecord plain =
                records.plain(CauseOrder.clauses(causes), unlessFailing(() -> objectives(run), List.of()));
        return judgement.verdict() instanceof Invalid invalid
                ? unlessFailing(() -> withCounterexample(run, invalid, records, faults, plain), plain)
                : plain;
    }

    /** The objectives that a difference between the replicas may have decided. */
    private static List<MetricsRecord.Outcome> objectives(StoredRun run) {
        return run.replicas().isEmpty() || run.test().objectives().isEmpty()
                ? List.of()
                : run.measured().objectives().outcomes();
    }

    private static VerdictRecord withCounterexample(
            StoredRun run, Invalid invalid, VerdictRecordFactory records, FaultsRecord faults, VerdictRecord plain) {
        History history = run.window().history();
        if (!(invalid.witness() instanceof LinearizabilityWitness witness)) {
            if (invalid.witness().cited().isEmpty()) {
                return plain;
            }
            Checker checker = run.workload().checker(run.options());
            EvidenceFileWriter.write(
                    run.folder(),
                    unlessFailing(() -> WitnessToEvidence.of(invalid.witness(), checker, history), List.of()));
            return records.told(invalid.witness());
        }
        History narrowed = CounterexampleRefiner.toProvedCuts(
                history, faults, run.workload().reads());
        return run.workload().checker(run.options()).check(narrowed) instanceof Invalid again
                        && again.witness() instanceof LinearizabilityWitness clearer
                ? records.notLinearizable(clearer, narrowed, witness)
                : records.notLinearizable(witness, history, witness);
    }

    /** A failure to explain or to measure must not hide the verdict. */
    private static <T> T unlessFailing(Supplier<T> part, T otherwise) {
        try {
            return part.get();
        } catch (DamagedFileException | WriteFailedException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            LOG.error("a part of the results is missing", e);
            return otherwise;
        }
    }
}
