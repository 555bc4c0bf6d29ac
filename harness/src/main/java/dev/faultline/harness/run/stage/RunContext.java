package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Capability;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.drill.writes.EffectRecorder;
import dev.faultline.harness.drill.writes.IdempotentRetries;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.call.ReplicaLinks;
import dev.faultline.harness.fault.kind.disk.DiskFault;
import dev.faultline.harness.load.connection.ClientConnector;
import dev.faultline.harness.load.connection.ClientConsistencyLevels;
import dev.faultline.harness.search.crashpoints.FileCallCollector;
import dev.faultline.harness.search.frame.SearchSetup;
import dev.faultline.harness.search.frame.TrialBoard;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.settings.InitialNodeNames;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.view.NodeServiceNames;
import dev.faultline.harness.support.Progress;
import dev.faultline.harness.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** What the stages and the participants of one run share. */
public final class RunContext {
    public final Test test;
    public final Progress progress;
    public final Clock clock;
    public final ClientConnector connections;
    public final IdempotentRetries retries;
    public final EffectRecorder effects;
    final Provider provider;
    final RunFolder folder;
    final ClientConsistencyLevels levels;

    /** Where the events go. The executor may replace it before the run. */
    public HistoryBuffer history;

    /** The directory that gets the nodes' logs. A participant that restarts the system may change it. */
    RunFolder logs;

    /** What the traps of the first start did, one sentence each. */
    final List<String> firstStartFaults = new CopyOnWriteArrayList<>();

    /** Whether one of those faults cut the power. */
    volatile boolean firstStartLostPower;

    /** What did not go as planned before the load, one sentence each. */
    final List<String> earlyIncidents = new ArrayList<>();

    /** For a time of the history, how much the waits until then have lengthened the load. */
    volatile LongUnaryOperator delay = now -> 0;

    /** Whether a participant needs more load at this time of the history, although the time limit is reached. */
    LongPredicate needsLoad = now -> false;

    /** What a crash-point search knows from earlier ones. */
    public SearchRecord.Earlier earlierSearches = SearchRecord.Earlier.NOTHING;

    /** The place of this stack among those of its search. */
    public TrialBoard.Seat seat;

    /** Null unless the run shares its cluster with others. */
    public @Nullable KeptCluster kept;

    /** False if the run's directory is removed afterwards. */
    public boolean keepsLogs = true;

    /** False for a control or a repetition. */
    public boolean getsVerdict = true;

    /** Whether the executor will start a control if the run asks for one. */
    public boolean offersControl;

    /** Null unless the load has ended with a suspicion that a control must decide. */
    public @Nullable ControlRequest requestedControl;

    /** The age up to which the user's own loads need a control; 0 if they need none. */
    final AtomicLong ownLoadControlUntil = new AtomicLong();

    /** Null unless this run is the control of another. */
    public @Nullable ControlRequest controlFor;

    /** Null unless the run is a search that takes the place of its load. */
    @Nullable
    SearchSetup search;

    /** Null unless the run forces catch-ups. */
    @Nullable
    ReplicaLinks replicaLinks;

    private @Nullable FileCallCollector fileCalls;
    private volatile boolean stopped;

    /** Whether the first fault has begun. */
    volatile BooleanSupplier faultsBegan = () -> false;

    /** The {@code always} checks that were reported as false during the load. */
    final Set<String> falseChecks = ConcurrentHashMap.newKeySet();

    /** Whether the live check has reported a violation in the history. */
    volatile boolean historyIsInvalid;

    public RunContext(Test test, Provider provider, RunFolder folder, Progress progress, Clock clock) {
        this.test = test;
        this.provider = provider;
        this.folder = folder;
        this.logs = folder;
        this.history = new HistoryBuffer(folder.history(), 0);
        this.progress = progress;
        this.clock = clock;
        this.seat = TrialBoard.soleSeat(clock);
        this.levels = new ClientConsistencyLevels(
                test.system(),
                test.workload(),
                test.options(),
                test.clientShape().nodes());
        this.connections = ClientConnector.between(test.workload(), test.system(), test.options(), levels, folder);
        this.retries = new IdempotentRetries(test, connections, folder, this::isStopped);
        this.effects = new EffectRecorder(test, connections, folder, progress, this::isStopped);
    }

    /** Asks the run to end early. Any thread may call it. */
    public void stop() {
        stopped = true;
    }

    public boolean isStopped() {
        return stopped;
    }

    /** A cluster that outlives the run would still hold the machine, or be the only one there is. */
    boolean canHaveControl(LoadWaitPolicy rules) {
        return offersControl && kept == null && !rules.isAttached();
    }

    /** The faults to inject. */
    FaultPlan plan() {
        return controlFor == null ? test.plan() : FaultPlan.none();
    }

    /** The nodes that clients connect to. */
    public List<Node> entry(Cluster cluster) {
        List<String> names = cluster.names();
        return InitialNodeNames.ofClients(test.system(), names).stream()
                .map(cluster::node)
                .toList();
    }

    /** The cluster that an earlier run has started and left for this one, if any. */
    Optional<Cluster> inherited() {
        return Optional.ofNullable(kept).map(KeptCluster::running);
    }

    /** Whether the nodes keep their data on {@code faultline-disk}. */
    boolean needsDisks() {
        return DiskFault.in(test.plan()) || test.settings().has(Setting.CRASH_IMAGES);
    }

    FileCallCollector fileCalls(Cluster cluster) {
        if (fileCalls == null) {
            fileCalls = new FileCallCollector(cluster);
        }
        return fileCalls;
    }

    NodeServiceNames names(Cluster cluster) {
        return new NodeServiceNames(test.system().topology(cluster.names()));
    }

    long millisSince(long began) {
        return (clock.nanos() - began) / 1_000_000;
    }

    /** Returns the receiver of the steps before the load. They are details in a simulation, where the user does not wait for them. */
    Progress startProgress() {
        return provider.offers(Capability.VIRTUAL_TIME) ? progress.details() : progress;
    }

    boolean searchesCalls() {
        return test.settings().get(Setting.TRAP).areAtCalls();
    }

    /** Whether a journey is replayed at each stage of a deployment. */
    boolean searchesDeployment() {
        return test.settings().get(Setting.DEPLOYMENT_SEARCH);
    }

    boolean searchesMigration() {
        return test.settings().get(Setting.TRAP).interruptMigration();
    }

    /** Whether the run is one of those three searches. */
    boolean sendsSingleOperations() {
        return test.settings().sendSingleOperations();
    }
}
