package dev.faultline.harness.run;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.HistoryFormatException;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Recovered;
import dev.faultline.checkers.linear.LinearizabilityWitness;
import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.sanity.Stats;
import dev.faultline.checkers.sanity.Substance;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Judgement;
import dev.faultline.checkers.verdict.Losses;
import dev.faultline.checkers.verdict.TellsLosses;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.client.Replicas;
import dev.faultline.harness.client.SpreadsWork;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.measure.Conditions;
import dev.faultline.harness.measure.Elections;
import dev.faultline.harness.measure.Leaders;
import dev.faultline.harness.measure.Measurement;
import dev.faultline.harness.measure.breakdown.AskedLevels;
import dev.faultline.harness.measure.breakdown.LevelComparison;
import dev.faultline.harness.measure.breakdown.Partitions;
import dev.faultline.harness.measure.breakdown.Takeovers;
import dev.faultline.harness.measure.internal.Offer;
import dev.faultline.harness.measure.internal.shard.ShardMeasurement;
import dev.faultline.harness.objective.Objective;
import dev.faultline.harness.objective.Objectives;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.report.Report;
import dev.faultline.harness.run.connection.ClientLevels;
import dev.faultline.harness.run.internal.backup.BackupRecord;
import dev.faultline.harness.run.internal.backup.BackupVerdict;
import dev.faultline.harness.run.internal.balancing.Balancing;
import dev.faultline.harness.run.internal.load.OverloadVerdict;
import dev.faultline.harness.run.internal.monitoring.AlertAnalysis;
import dev.faultline.harness.run.internal.routing.PinnedClients;
import dev.faultline.harness.run.internal.routing.Routing;
import dev.faultline.harness.run.judge.DamagedData;
import dev.faultline.harness.run.judge.Earlier;
import dev.faultline.harness.run.judge.Ending;
import dev.faultline.harness.run.judge.FirstErrors;
import dev.faultline.harness.run.judge.HistoryWindow;
import dev.faultline.harness.run.judge.Logs;
import dev.faultline.harness.run.judge.NamedVerdict;
import dev.faultline.harness.run.judge.Narrowing;
import dev.faultline.harness.run.judge.ReplayScript;
import dev.faultline.harness.run.judge.ReplicaVerdict;
import dev.faultline.harness.run.judge.ResultsEdn;
import dev.faultline.harness.run.judge.RunConditions;
import dev.faultline.harness.run.judge.SideModels;
import dev.faultline.harness.run.judge.SilentReplicas;
import dev.faultline.harness.run.judge.VerdictRecords;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.NodeEvent;
import dev.faultline.harness.store.NodeSample;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.RoleChange;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.internal.Burst;
import dev.faultline.harness.store.internal.RequestCount;
import dev.faultline.harness.store.internal.ServiceNames;
import dev.faultline.harness.store.internal.ShardSample;
import dev.faultline.harness.system.HasLogPatterns;
import dev.faultline.harness.system.Sharded;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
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
        TestRecord test = Json.read(folder.test(), TestRecord.class);
        FaultsRecord faults = Files.exists(folder.faults())
                ? Json.read(folder.faults(), FaultsRecord.class)
                : new FaultsRecord(List.of(), null, List.of());
        long began = clock.nanos();
        Earlier earlier = cutWindow(folder, test, faults).orElse(Earlier.NOTHING);
        History history = history(folder.shown().history());
        boolean asked = Files.exists(folder.asked());
        Judgement checked = new Judgement(List.of(
                Substance.find(workload.checker(options), history),
                FirstErrors.addTo(new Stats(asked ? Set.of() : workload.functions(options)).find(history), history),
                Logs.judge(folder, logPatterns(faults)),
                vacuity(folder, test, history, earlier, faults, asked)));
        checked = DamagedData.find(history).map(checked::with).orElse(checked);
        Optional<Replicas> compared = workload.replicas(options);
        Optional<ReplicaVerdict> differing = compared.flatMap(replicas -> ReplicaVerdict.of(replicas, history, test));
        checked = differing.map(ReplicaVerdict::finding).map(checked::with).orElse(checked);
        checked = compared.flatMap(replicas -> SilentReplicas.find(replicas, history))
                .map(checked::with)
                .orElse(checked);
        Ending ending = Ending.of(folder);
        checked = ending.contradiction(checked).map(checked::with).orElse(checked);
        MetricsRecord measured = measured(folder, test, checked, earlier.inWindow(history), faults, earlier);
        RateFigures rate = measured.rate();
        AlertAnalysis.write(folder, test.topology(), faults, () -> load(folder, test, history, faults, rate));
        checked = OverloadVerdict.find(measured).map(checked::with).orElse(checked);
        Verdict ofWorkload = checked.findings().get(0).verdict();
        Optional<BackupVerdict> backup =
                BackupRecord.read(folder).map(drill -> BackupVerdict.of(drill, workload, options, history, ofWorkload));
        checked = backup.map(BackupVerdict::finding).map(checked::with).orElse(checked);
        measured = measured.withBackup(backup.map(BackupVerdict::figures).orElse(null));
        Objectives byFigures = Objectives.judge(objectives(test), measured, faults, folder);
        Objectives objectives =
                differing.map(replicas -> replicas.against(byFigures)).orElse(byFigures);
        Judgement judgement = objectives.outcomes().isEmpty() ? checked : checked.with(objectives.finding());
        long millis = (clock.nanos() - began) / 1_000_000;
        ServiceNames names = new ServiceNames(test.topology());
        VerdictRecord verdict = NamedVerdict.of(
                ending.tell(record(judgement, history, earlier, names.withLeaders(faults), millis)), names, history);
        Json.write(folder.verdict(), verdict);
        Json.write(folder.metrics(), measured.with(objectives.outcomes()));
        write(folder.results(), ResultsEdn.print(verdict) + "\n");
        write(folder.replay(), ReplayScript.of(test));
        if (!folder.replay().toFile().setExecutable(true)) {
            LOG.warn("{} cannot be made executable", folder.replay());
        }
        return verdict;
    }

    private static AlertAnalysis.Load load(
            RunFolder folder, TestRecord test, History history, FaultsRecord faults, @Nullable RateFigures rate) {
        Offer offer = RunConditions.offer(test, folder);
        long start = history.operations().stream()
                .mapToLong(Operation::invokedAt)
                .min()
                .orElse(0);
        List<Burst> bursts = offer == null || rate == null
                ? List.of()
                : offer.bursts(start).stream()
                        .map(burst -> burst.untilWorkedOff(rate.overloads()))
                        .toList();
        return new AlertAnalysis.Load(new LoadSpan(test, history, faults).end(), bursts);
    }

    private LogPatterns logPatterns(FaultsRecord faults) {
        LogPatterns common = Logs.patterns(faults);
        return system instanceof HasLogPatterns own ? own.logPatterns(common) : common;
    }

    /** Objectives, open loops and the check of a restored backup need the whole history. */
    private Optional<Earlier> cutWindow(RunFolder folder, TestRecord test, FaultsRecord faults) {
        try {
            Files.deleteIfExists(folder.window().history());
            ProgressRule rule = progress(test, faults);
            return test.objectives().isEmpty()
                            && !test.openLoop()
                            && BackupRecord.read(folder).isEmpty()
                    ? new HistoryWindow(workload.checker(options), faults, part -> rule.served(service(part)))
                            .cut(folder, windowBytes)
                    : Optional.empty();
        } catch (HistoryFormatException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + folder.history() + ": " + e.getMessage(), e);
        }
    }

    private MetricsRecord measured(
            RunFolder folder, TestRecord test, Judgement checked, History history, FaultsRecord all, Earlier earlier) {
        FaultsRecord faults = earlier.inWindow(all);
        long since = earlier.windowFrom();
        Verdict ofWorkload = checked.findings().get(0).verdict();
        SideModels models = new SideModels(history, workload, options, ofWorkload);
        List<NodeEvent> events = events(folder).stream()
                .filter(event -> event.time() >= since && !event.kind().startsWith(NodeEvent.KUBERNETES))
                .toList();
        List<String> entry = test.topology().entryAmong(test.nodes());
        AskedLevels levels = new ClientLevels(system, workload, options, entry.size()).in(history);
        Set<String> answers = workload.answers();
        Conditions conditions = RunConditions.of(
                        test,
                        !Files.exists(folder.asked()),
                        Routing.of(system, workload, options) != Routing.PINNED,
                        since,
                        system.slowAfter(),
                        levels,
                        () -> lines(folder.nodeMetrics(), NodeSample.class))
                .with(RunConditions.offer(test, folder));
        History service = service(history);
        Measurement measurement = measurement(folder, checked, history, models);
        return measurement
                .of(history, service, faults, conditions)
                .withShards(shards(folder)
                        .map(shards -> measurement.of(shards, service, conditions))
                        .orElse(null))
                .with(Elections.of(events, faults.faults()))
                .with(
                        new Partitions(answers, levels).of(service, faults.faults(), events),
                        new LevelComparison(workload.reads(), answers, levels, level -> models.of(level, levels))
                                .of(service),
                        workload instanceof SpreadsWork spreads
                                ? Takeovers.of(entry, spreads.doneByNode(history), faults.faults(), events)
                                : null)
                .withDistribution(
                        Balancing.of(
                                test.topology(),
                                lines(folder.balancing(), RequestCount.class),
                                all.faults(),
                                conditions.limit()),
                        conditions.routed() || !workload.canBeRouted(options) || since > 0
                                ? null
                                : PinnedClients.warning(service, workload, faults)
                                        .orElse(null));
    }

    private Optional<ShardMeasurement> shards(RunFolder folder) {
        List<ShardSample> samples = lines(folder.shards(), ShardSample.class);
        int nodes = (int) samples.stream().map(ShardSample::node).distinct().count();
        return system instanceof Sharded sharded && !samples.stream().allMatch(ShardSample::failed)
                ? Optional.of(new ShardMeasurement(
                        samples,
                        sharded.spareNodes(nodes, options),
                        call -> workload.keys(call.function(), call.argument()),
                        key -> sharded.position(key, options)))
                : Optional.empty();
    }

    /** The operations whose success shows that the cluster was available. */
    private History service(History history) {
        return Vacuity.without(workload.servedLocally(), history);
    }

    private Measurement measurement(RunFolder folder, Judgement checked, History history, SideModels models) {
        Verdict ofWorkload = checked.findings().get(0).verdict();
        boolean linearizable =
                checked.findings().get(0).checker().equals(SideModels.LINEARIZABLE) && ofWorkload instanceof Valid;
        return new Measurement(
                workload.reads(), workload.answers(), linearizable, leaders(folder), models, losses(history));
    }

    private @Nullable Losses losses(History history) {
        return workload.checker(options) instanceof TellsLosses checker
                ? checker.losses(history).orElse(null)
                : null;
    }

    private static Leaders leaders(RunFolder folder) {
        return Leaders.of(lines(folder.roles(), RoleChange.class));
    }

    private static List<NodeEvent> events(RunFolder folder) {
        return lines(folder.events(), NodeEvent.class);
    }

    /** A file that cannot be read leaves what it tells unmeasured, as none does: no verdict of the data hangs on it. */
    private static <T> List<T> lines(Path file, Class<T> type) {
        List<T> lines = new ArrayList<>();
        try {
            if (Files.exists(file)) {
                JsonLines.read(file, type, lines::add);
            }
        } catch (IOException | RuntimeException e) {
            LOG.warn("{} cannot be read", file, e);
            return List.of();
        }
        return lines;
    }

    private static List<Objective> objectives(TestRecord test) {
        return test.objectives().stream().map(Objective::parse).toList();
    }

    private static History history(Path file) {
        try {
            Recovered recovered = History.recover(file);
            recovered.dropped().ifPresent(torn -> LOG.warn("{}: {}", file, torn));
            return recovered.history();
        } catch (HistoryFormatException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** @param asked whether a schedule lists the operations, as after shrinking: then none of them need fall into a fault */
    private Finding vacuity(
            RunFolder folder, TestRecord test, History history, Earlier earlier, FaultsRecord faults, boolean asked) {
        List<String> causes = new ArrayList<>();
        if (!asked) {
            causes.addAll(Vacuity.withoutLoad(test, history, earlier.inWindow(faults)));
        }
        List<String> ofProgress = List.of();
        if (!asked && !workload.changesMembers()) {
            ProgressRule rule = progress(test, faults);
            Set<String> served = new HashSet<>(earlier.served());
            served.addAll(rule.served(service(history)));
            ofProgress = rule.causes(served);
        }
        causes.addAll(Vacuity.causes(test, history, faults, ofProgress));
        UnexplainedErrors.unreadReplies(history).ifPresent(causes::add);
        if (causes.isEmpty() && !asked && !workload.changesMembers()) {
            UnexplainedErrors.finalOutage(service(history), faults, workload.answers(), failover())
                    .ifPresent(causes::add);
        }
        Logs.missing(folder, test, system.logs()).ifPresent(causes::add);
        Verdict verdict = causes.isEmpty()
                ? Verdict.valid()
                : new Unknown(Vacuity.told(causes) + Vacuity.advice(causes, test.topology()));
        long proved = faults.faults().stream()
                .filter(window -> window.proof() != null && window.proof().proved())
                .count();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("faults proved", proved);
        if (test.safetyOnly()) {
            details.put(VerdictRecords.SAFETY_ONLY, true);
        }
        if (causes.isEmpty() && !asked) {
            UnexplainedErrors.unseenReturn(service(history), faults, workload.answers(), failover())
                    .ifPresent(remark -> details.put(Finding.REMARK, remark));
        }
        details.put("causes", causes);
        return new Finding("proof", verdict, details);
    }

    private ProgressRule progress(TestRecord test, FaultsRecord faults) {
        return ProgressRule.of(test, faults, failover());
    }

    private Duration failover() {
        return system.usualFaultHold().orElse(ProgressRule.USUAL_FAILOVER);
    }

    private VerdictRecord record(
            Judgement judgement, History history, Earlier earlier, FaultsRecord faults, long millis) {
        String claim = workload.checker(options).claim();
        VerdictRecords records = new VerdictRecords(judgement, history, earlier, faults, claim, millis);
        if (!(judgement.verdict() instanceof Invalid invalid)) {
            return records.plain();
        }
        if (!(invalid.witness() instanceof LinearizabilityWitness witness)) {
            return invalid.witness().cited().isEmpty() ? records.plain() : records.told(invalid.witness());
        }
        History narrowed = Narrowing.toProvedCuts(history, faults, workload.reads());
        return workload.checker(options).check(narrowed) instanceof Invalid again
                        && again.witness() instanceof LinearizabilityWitness clearer
                ? records.notLinearizable(clearer, narrowed, witness)
                : records.notLinearizable(witness, history, witness);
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
