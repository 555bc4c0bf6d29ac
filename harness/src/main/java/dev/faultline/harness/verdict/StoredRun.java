package dev.faultline.harness.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.HistoryFormatException;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Recovered;
import dev.faultline.checkers.journey.JourneyResults;
import dev.faultline.checkers.support.ServiceReads;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.client.capability.DeclaresWrites;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.drill.backup.BackupRecord;
import dev.faultline.harness.drill.record.OwnLoadRecord;
import dev.faultline.harness.drill.writes.RetriedWrites;
import dev.faultline.harness.fault.record.RestartCounts;
import dev.faultline.harness.metrics.history.ReplyCategory;
import dev.faultline.harness.metrics.measure.BasicOutageMetrics;
import dev.faultline.harness.metrics.measure.OfferedLoad;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.search.record.DeploymentSeen;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.service.record.EvidenceTableRecord;
import dev.faultline.harness.service.record.RecoveryRecord;
import dev.faultline.harness.service.recovery.ControlReplies;
import dev.faultline.harness.service.recovery.StoredReplies;
import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.store.load.RecoveryTerms;
import dev.faultline.harness.store.upgrade.OldHistory;
import dev.faultline.harness.store.upgrade.OriginalVerdict;
import dev.faultline.harness.store.upgrade.StoredEvidence;
import dev.faultline.harness.system.SystemUnderTest;
import dev.faultline.harness.verdict.explain.LongHistoryWindow;
import dev.faultline.harness.verdict.explain.MeasurementInputs;
import dev.faultline.harness.verdict.explain.OperationsBeforeWindow;
import dev.faultline.harness.verdict.explain.ReplicaDivergenceVerdict;
import dev.faultline.harness.verdict.record.RunInventory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of a run, each read once, and the results that several rules need. */
public final class StoredRun {
    private static final Logger LOG = LoggerFactory.getLogger(StoredRun.class);

    private final SystemUnderTest system;
    private final Workload<?> workload;
    private final Options options;
    private final RunFolder folder;
    private final TestRecord testRecord;
    private final LoadWaitsRecord load;
    private final Optional<EvidenceTableRecord> table;
    private final OwnLoadRecord ownLoad;
    private final Optional<RunInventory> inventory;
    private final List<NamedCheckResults> checks;
    private final TestRecord test;
    private final FaultsRecord faults;
    private final HistoryWindow window;
    private final CheckedHistory checked;
    private final Optional<OriginalVerdict> original;
    private final boolean inMemory;
    private final Optional<RecoveryRecord> recovery;
    private final Optional<DeploymentRules> deployment;
    private final Map<String, StoredRun> furtherStacks = new TreeMap<>();
    private StoredRun search = this;
    private @Nullable StoredRun whole;
    private @Nullable Measurements measured;
    private @Nullable BasicOutageMetrics downtime;

    /**
     * Reads a run and checks its history with the workload's checker.
     *
     * @param windowBytes a longer history is checked in parts, and only its end is kept in memory
     * @throws IllegalArgumentException when a file of the run is damaged, in one line
     */
    public StoredRun(
            SystemUnderTest system, Workload<?> workload, Options options, RunFolder folder, long windowBytes) {
        this(system, workload, options, folder, windowBytes, Optional.empty());
    }

    /** Reads a run that an earlier release may have given a verdict. */
    public StoredRun(
            SystemUnderTest system,
            Workload<?> workload,
            Options options,
            RunFolder folder,
            long windowBytes,
            Optional<OriginalVerdict> original) {
        this(system, workload, options, folder, windowBytes, original, null);
    }

    /** Reads a simulated run whose history is in memory. */
    public StoredRun(SystemUnderTest system, Workload<?> workload, Options options, RunFolder folder, History history) {
        this(system, workload, options, folder, Long.MAX_VALUE, Optional.empty(), history);
    }

    private StoredRun(
            SystemUnderTest system,
            Workload<?> workload,
            Options options,
            RunFolder folder,
            long windowBytes,
            Optional<OriginalVerdict> original,
            @Nullable History held) {
        this.original = original;
        inMemory = held != null;
        this.system = system;
        this.workload = workload;
        this.options = options;
        this.folder = folder;
        testRecord = Json.read(folder.test(), TestRecord.class);
        load = LoadWaitsRecord.read(folder);
        table = EvidenceTableRecord.read(folder);
        ownLoad = OwnLoadRecord.read(folder);
        inventory = RunInventory.read(folder);
        checks = NamedCheckResults.of(CheckResultRecord.read(folder));
        test = load.extend(testRecord);
        deployment = SearchRecord.read(folder, DeploymentSeen.class)
                .map(found -> DeploymentRules.of(found, testRecord.settings()));
        faults = Files.exists(folder.faults())
                ? RestartCounts.read(folder).addCrashesTo(Json.read(folder.faults(), FaultsRecord.class), test.system())
                : FaultsRecord.none();
        RecoveryTerms terms = load.recovery();
        StoredReplies replies = new StoredReplies(terms == null ? HistorySamples.terms(this) : terms, faults);
        Consumer<History> sample = part -> replies.add(requests(part).operations());
        OperationsBeforeWindow earlier = inMemory
                ? OperationsBeforeWindow.NOTHING
                : reading(() -> cutWindow(windowBytes, sample)).orElse(OperationsBeforeWindow.NOTHING);
        History history = held != null ? held : readHistory(folder.shown());
        window = new HistoryWindow(history, service(history), earlier);
        if (deployment.isPresent()) {
            recovery = Optional.empty();
        } else if (terms == null) {
            recovery = HistorySamples.decide(this, replies, requests(history).operations());
        } else {
            sample.accept(history);
            recovery = replies.decide(
                    table.filter(EvidenceTableRecord::endsInOutage).isPresent(), readControl(terms));
        }
        readFurtherStacks(windowBytes);
        checked = CheckedHistory.of(this);
    }

    private void readFurtherStacks(long windowBytes) {
        for (String directory :
                SearchRecord.read(folder).map(SearchRecord::furtherStacks).orElse(List.of())) {
            StoredRun stack = new StoredRun(system, workload, options, folder.stack(directory), windowBytes);
            stack.search = this;
            furtherStacks.put(directory, stack);
        }
    }

    /** The other stacks on which this run's search has performed trials, by their directories. */
    Map<String, StoredRun> furtherStacks() {
        return furtherStacks;
    }

    /** The run that has the record of the whole search: this one, unless it is a further stack. */
    StoredRun search() {
        return search;
    }

    /** Empty unless the run was a search of a deployment. */
    Optional<DeploymentRules> deployment() {
        return deployment;
    }

    /** What the replays on all stacks show; empty unless the workload is a journey that has begun. */
    Optional<JourneyResults> journey() {
        return workload instanceof ReplaysJourney
                ? JourneyResults.of(Stream.concat(Stream.of(this), furtherStacks.values().stream())
                        .map(stack -> stack.window.history())
                        .toList())
                : Optional.empty();
    }

    /** Null if the run has no control that came to its end. */
    private @Nullable ControlReplies readControl(RecoveryTerms own) {
        RunFolder control = RecoveryRecord.controlIn(folder);
        RecoveryTerms terms = LoadWaitsRecord.read(control).recovery();
        if (terms == null || !Files.exists(control.history())) {
            return null;
        }
        StoredReplies replies = new StoredReplies(terms, FaultsRecord.none());
        replies.add(requests(readHistory(control)).operations());
        return load.fixed() ? replies.asControlEndingAt(own.controlUntil()) : replies.asControl(own);
    }

    private interface Reading<T> {
        T read() throws IOException;
    }

    private <T> T reading(Reading<T> history) {
        try {
            return history.read();
        } catch (HistoryFormatException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + folder.history() + ": " + e.getMessage(), e);
        }
    }

    private History readHistory(RunFolder from) {
        Recovered recovered = reading(() -> History.recover(from.history()));
        recovered.dropped().ifPresent(torn -> LOG.warn("{}: {}", folder.history(), torn));
        return OldHistory.complete(recovered.history(), workload.answers());
    }

    private boolean hasDrillOrObjective() {
        return !test.objectives().isEmpty()
                || test.openLoop()
                || BackupRecord.read(folder).isPresent();
    }

    /**
     * The report shows the whole history where a drill or an objective reads it anyway.
     *
     * @param leftOut receives the parts that the window does not have
     */
    private Optional<OperationsBeforeWindow> cutWindow(long windowBytes, Consumer<History> leftOut) throws IOException {
        ProgressRule rule = progress();
        Optional<OperationsBeforeWindow> cut = !hasDrillOrObjective() && deployment.isEmpty()
                ? new LongHistoryWindow(workload.checker(options), workload.answers(), faults, part -> {
                            leftOut.accept(part);
                            return rule.served(service(part));
                        })
                        .cut(folder, windowBytes)
                : Optional.empty();
        if (cut.isEmpty()) {
            Files.deleteIfExists(folder.window().history()); // It is that of an earlier check.
        }
        return cut;
    }

    SystemUnderTest system() {
        return system;
    }

    Workload<?> workload() {
        return workload;
    }

    Options options() {
        return options;
    }

    RunFolder folder() {
        return folder;
    }

    /** The test. If its load was extended for a missing fault, its time limit is the end of that load. */
    public TestRecord test() {
        return test;
    }

    /** Empty unless an earlier release has given the run a verdict. */
    Optional<OriginalVerdict> original() {
        return original;
    }

    /** Whether the run has an original verdict, which was reached without this evidence. */
    boolean neverStored(StoredEvidence evidence) {
        return original.filter(verdict -> verdict.neverStored().contains(evidence))
                .isPresent();
    }

    Optional<RunInventory> inventory() {
        return inventory;
    }

    Optional<EvidenceTableRecord> table() {
        return table;
    }

    /** The samples before and after the faults. Empty if the load ended before the last heal. */
    Optional<RecoveryRecord> recovery() {
        return recovery;
    }

    OwnLoadRecord ownLoad() {
        return ownLoad;
    }

    List<NamedCheckResults> checks() {
        return checks;
    }

    /** Whether only named checks look at the data. */
    boolean reliesOnChecks() {
        return UnusedDependencyFinder.isProbe(this)
                && checks.stream().anyMatch(check -> check.when() != CheckResultRecord.When.SOMETIMES && check.held());
    }

    /** How the load ended. */
    LoadWaitsRecord load() {
        return load;
    }

    /** How the run offered its load; null for a closed loop at a constant rate. */
    @Nullable
    OfferedLoad offer() {
        OfferedLoad offer = MeasurementInputs.offer(test, folder);
        return offer == null || load.extendedTo() == null
                ? offer
                : offer.steadyAfter(Duration.ofNanos(Math.round(testRecord.timeLimitSeconds() * 1e9)));
    }

    public FaultsRecord faults() {
        return faults;
    }

    HistoryWindow window() {
        return window;
    }

    /** Every operation. A rule that applies to all runs should use the {@link #window}, since a long history may not fit into memory. */
    History history() {
        return whole().window.history();
    }

    private StoredRun whole() {
        if (whole == null) {
            whole = window.isWhole() ? this : new StoredRun(system, workload, options, folder, readHistory(folder));
        }
        return whole;
    }

    /** The operations whose success shows that the system serves. */
    History service(History part) {
        return ServiceReads.without(requests(part));
    }

    private History requests(History part) {
        return SuccessIndex.without(
                workload.servedLocally(), system instanceof DeclaresWrites ? RetriedWrites.firstAttempts(part) : part);
    }

    /** Whether the system answered the operation. A refusal that the workload expects is an answer. */
    boolean serves(Operation operation) {
        return ReplyCategory.to(operation).serves();
    }

    /** The finding of the workload's own checker. */
    Finding ofWorkload() {
        return checked.finding();
    }

    /** Whether the reads show only a part of the data. */
    boolean isCapped() {
        return checked.isCapped();
    }

    /** Empty unless the final reads were repeated. */
    Optional<LateVisibleWrites> late() {
        return checked.late();
    }

    /** Whether a schedule lists the operations, as after shrinking. Then none of them need fall into a fault. */
    boolean isScripted() {
        return Files.exists(folder.asked());
    }

    /** Whether the run can show that the system serves when it should. */
    boolean mustServe() {
        return !isScripted() && !workload.changesMembers();
    }

    ProgressRule progress() {
        return ProgressRule.of(test, faults, failover(), load);
    }

    /** How long the system may need for a failover. */
    Duration failover() {
        return system.usualFaultHold().orElse(ProgressRule.USUAL_FAILOVER);
    }

    /** Empty unless the final reads of the replicas differ. */
    Optional<ReplicaDivergenceVerdict> replicas() {
        return checked.replicas();
    }

    /** The measurements of the whole {@link #history}, which are made when a rule first asks for them. */
    Measurements measured() {
        return whole().ofWindow();
    }

    /** Whether the machine's processors limited the rate, which they cannot in simulation. */
    boolean saturatedMachine() {
        RateFigures rate = inMemory ? null : ofWindow().metrics().rate();
        return rate != null && RateFigures.MACHINE_SATURATED.equals(rate.cause());
    }

    BasicOutageMetrics downtime() {
        if (downtime == null) {
            downtime = Measurements.downtime(this);
        }
        return downtime;
    }

    private Measurements ofWindow() {
        if (measured == null) {
            measured = new Measurements(this);
        }
        return measured;
    }

    /** The content of {@code metrics.json}. */
    public MetricsRecord metrics() {
        if (ownLoad.withoutClient()) {
            // An open port shows no availability, so its figures must not reach a baseline or a CI server.
            return MetricsRecord.withOnly(List.of(), List.copyOf(workload.reads()));
        }
        return ofWindow().metrics().with(ofWindow().objectives().outcomes());
    }

    /** The records of a file, or none if it cannot be read: no verdict on the data depends on such a file. */
    static <T> List<T> lines(Path file, Class<T> type) {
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
}
