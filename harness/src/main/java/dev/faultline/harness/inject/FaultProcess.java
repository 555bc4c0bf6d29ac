package dev.faultline.harness.inject;

import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultKind;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Watch;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.fault.kind.membership.MemberReads;
import dev.faultline.harness.fault.kind.tier.TierFaultCatalog;
import dev.faultline.harness.fault.kind.version.Upgrade;
import dev.faultline.harness.fault.trigger.FaultPacing;
import dev.faultline.harness.fault.trigger.OnDemandFaults;
import dev.faultline.harness.fault.trigger.TriggerDispatcher;
import dev.faultline.harness.fault.trigger.TriggeredFaultGenerator;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.service.evidence.EvidenceTable;
import dev.faultline.harness.service.steady.SteadyStateMonitor;
import dev.faultline.harness.service.steady.TimingDecisionLog;
import dev.faultline.harness.store.FaultEffect;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Recovery;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process that injects, heals and proves faults, and waits for recovery. One thread performs one step at a time,
 * and several faults may be active between the steps. {@link Injector} and {@link Healer} carry out the steps, and
 * {@link FaultRecorder} keeps their files.
 */
public final class FaultProcess {
    private static final Logger LOG = LoggerFactory.getLogger(FaultProcess.class);

    private final FaultPlan plan;
    private final Duration recoveryTime;
    private final Watch watch;
    private final RecoveryWatch recoveryWatch;
    private final FaultPacing pacing;
    final FailedRestartDetector restarts;
    private final RunFolder folder;
    private final ActiveFaults active;
    private final FaultPacer pacer;
    private final TriggerDispatcher triggers;
    private final FaultRecorder records;
    private final Injector injector;
    private final Healer healer;
    private final OnDemandFaultInjector chosen;
    private final boolean realTime;
    final RestartSupervisor supervisor;
    private final PausablePlanClock planClock = new PausablePlanClock();
    private @Nullable EvidenceWaits waits;
    private @Nullable LoadBurstPacer bursts;
    private volatile boolean ending;
    private LongPredicate awaitsOwnLoad = since -> false;
    private BooleanSupplier requestsEnded = () -> true;
    private Runnable afterRecovery = () -> {};

    /** Whether a gradual fault was active when the present step began. */
    private volatile boolean stepBeganInGradual;

    /**
     * @param quorum maps the size of the cluster to the number of nodes that it needs to serve
     */
    public FaultProcess(
            Field field,
            Watch watch,
            IntUnaryOperator quorum,
            FaultPlan plan,
            Duration recoveryTime,
            RunFolder folder,
            long origin) {
        this(field, watch, quorum, plan, recoveryTime, folder, origin, FaultPacing.USUAL);
    }

    /** Creates a fault process with a non-default pace. */
    public FaultProcess(
            Field field,
            Watch watch,
            IntUnaryOperator quorum,
            FaultPlan plan,
            Duration recoveryTime,
            RunFolder folder,
            long origin,
            FaultPacing pacing) {
        this.pacing = pacing;
        this.folder = folder;
        RestartingNodes starting = new RestartingNodes(field, watch);
        this.supervisor = new RestartSupervisor(field, folder, this::imminent, starting);
        watch.excuse(supervisor::explains);
        this.active = new ActiveFaults(this::imminent, pacing, starting, supervisor);
        List<FaultKind> plugIns =
                Faults.plugIns(plan.faults().stream().map(PlanEntry::kind).toList());
        List<FaultKind> named = Stream.concat(plugIns.stream(), TierFaultCatalog.in(plan, field.system()).stream())
                .toList();
        RunClock clock = new RunClock(field, origin);
        this.realTime = clock.isRealTime();
        this.plan = plan;
        this.recoveryTime = recoveryTime;
        this.watch = watch;
        this.recoveryWatch = new RecoveryWatch(field, named, origin, supervisor);
        this.pacer = new FaultPacer(clock, pacing, plan, recoveryTime, active, recoveryWatch, this::isInterrupted);
        this.triggers = new TriggerDispatcher(field, plan, origin, active::faults, pacer::allows);
        this.records = new FaultRecorder(
                folder, field.system().topology(field.cluster().names()), plan, watch, origin, realTime);
        this.injector = new Injector(clock, plan, quorum, watch, active, triggers, records, pacer, planClock);
        this.restarts = new FailedRestartDetector(field, records.windows(), supervisor);
        this.chosen = new OnDemandFaultInjector(
                clock,
                injector,
                records,
                starting,
                recoveryWatch,
                restarts,
                new CrashedNodeRestarter(field, watch, supervisor),
                recoveryTime);
        this.healer = new Healer(
                clock,
                plan.patience(),
                pacing.rapid(),
                Faults.names(plugIns),
                watch,
                recoveryWatch,
                active,
                triggers,
                records,
                restarts);
    }

    /** The means of a driver that chooses the faults itself, and so does not use {@link #operations}. */
    public OnDemandFaults control() {
        return chosen;
    }

    /** Makes the {@link #operations} wait for evidence from the clients, and reports the periods to the table. */
    public EvidenceWaits waitFor(
            SteadyStateMonitor load, EvidenceTable table, EvidenceWaits.Rules rules, TimingDecisionLog decisions) {
        records.table = table;
        waits = new EvidenceWaits(load, table, rules, decisions, planClock, active, records, triggers::postpone);
        waits.awaitsOwnLoad = awaitsOwnLoad;
        return waits;
    }

    /** A simulated load that reaches this rate only around faults and elections. Call it before {@link #operations}. */
    public Generator inBursts(Generator load, double rate) {
        bursts = new LoadBurstPacer(records.times(), injector::leaders);
        return bursts.pace(load, rate);
    }

    /** The clock by which the time limit is measured. */
    public PausablePlanClock planClock() {
        return planClock;
    }

    /** The nodes that faults have removed or whose data they have damaged so far. May be called from any thread. */
    public Set<String> harmedNodes() {
        return records.windows().stream()
                .filter(window -> window.traits.processEffect() == ProcessEffect.REMOVED
                        || FaultState.has(window.fault, FaultEffect.DAMAGES_DATA))
                .flatMap(window -> window.fault.targets().stream())
                .collect(Collectors.toSet());
    }

    /**
     * The plan as operations of this process. On real time the measurements that prove a fault are taken within its hold. A simulation
     * takes them before and after it.
     *
     * @param timeLimit when the load ends
     */
    public Generator operations(Duration timeLimit) {
        Predicate<PlanEntry> isFinal = entry -> pacing.isFinal(entry, timeLimit);
        Generator timed = FaultPlanGenerator.of(plan, timeLimit, injector::untilHeal, isFinal);
        if (!pacing.firstFault().isZero()) {
            timed = Generators.then(Generators.sleep(pacing.firstFault()), timed);
        }
        if (waits != null) {
            timed = waits.around(timed);
            if (pacing.traps()) {
                triggers.hold();
                timed = waits.afterWarmUp(0, timed);
            } else if (plan.faults().isEmpty()) {
                timed = waits.afterWarmUp(timeLimit.toNanos() / 4, timed);
            }
        }
        timed = bursts == null ? timed : bursts.following(timed);
        injector.start(timeLimit, isFinal);
        return triggers.isEmpty() ? timed : Generators.together(timed, new TriggeredFaultGenerator(triggers));
    }

    /**
     * The faults that follow those of {@link #operations}: requested kinds that are missing, and the final restarts.
     *
     * @param announce receives the missing faults when the load goes on for them
     * @param missingKinds whether the load goes on for missing kinds too, and not only for the final restarts
     */
    public MissingFaultExtension extension(Duration timeLimit, boolean missingKinds, Consumer<List<String>> announce) {
        return new MissingFaultExtension(
                plan,
                missingKinds,
                entry -> pacing.isFinal(entry, timeLimit),
                injector,
                records,
                timeLimit,
                recoveryTime,
                announce);
    }

    /**
     * The load up to its time limit. On real time it continues until an active gradual fault is healed: a rolling restart takes as long
     * as the system needs, and objectives would be met if its last steps met no load.
     */
    public Generator limit(Generator load, Duration timeLimit) {
        return limit(load, timeLimit, now -> false);
    }

    /**
     * Limits the load in the same way, but also continues it while a condition holds.
     *
     * @param needed whether the load must continue at a given time after the time limit
     */
    public Generator limit(Generator load, Duration timeLimit, LongPredicate needed) {
        LongPredicate gradual = now -> realTime && (isGradualActive() || stepBeganInGradual);
        return new ExtendableLoad(
                load,
                (began, now) -> began + timeLimit.toNanos() + planClock.delay(now),
                -1,
                needed.or(gradual).or(now -> waits != null && waits.needsLoad(now)),
                () -> Optional.ofNullable(waits).ifPresent(EvidenceWaits::loadEnded),
                false);
    }

    /**
     * Makes the final restarts wait until clients are served, because a restart would cure an outage before any rule has seen it.
     *
     * @param served is called on the fault thread, with the history's time and the time since the cluster has recovered
     */
    public void restartsOnlyIf(BiPredicate<Long, Duration> served) {
        pacer.restartsOnlyIf(served);
    }

    /** Makes a random fault last while this is true of the time at which it took effect. Call it before {@link #waitFor}. */
    public void prolongWhile(LongPredicate condition) {
        awaitsOwnLoad = condition;
    }

    /** Makes the rebuild of a member last until these reads show its data. */
    public void awaitCatchUps(MemberReads reads) {
        injector.emptied.readWith(reads);
    }

    /** Makes the last check of the recovery wait until no timed-out request is open. */
    public void awaitRequests(BooleanSupplier ended) {
        requestsEnded = ended;
    }

    /** Sets what the fault thread does between the last wait for recovery and the final operations. */
    public void afterRecovery(Runnable action) {
        afterRecovery = action;
    }

    /** Records something that did not go as planned, which makes the run unknown. */
    public void addIncident(String sentence) {
        records.fail(sentence);
    }

    /** When the faults so far began and ended. */
    public FaultTimes times() {
        return records.times();
    }

    /** Whether the wait for recovery has ended in success. May be called from any thread. */
    public boolean isRecovered() {
        Recovery seen = records.recovery();
        return seen != null && seen.recoveredAt() != null;
    }

    /** Whether the latest fault is an upgrade whose heal has not ended. May be called from any thread. */
    public boolean isUpgrading() {
        List<FaultState> windows = records.windows();
        return !windows.isEmpty()
                && windows.get(windows.size() - 1).fault instanceof Upgrade
                && records.times().lastHealed() == Long.MAX_VALUE;
    }

    private boolean isGradualActive() {
        return active.windows().stream().anyMatch(FaultState::isGradual);
    }

    private List<Fault> imminent() {
        return triggers.imminent();
    }

    private boolean isInterrupted() {
        return !imminent().isEmpty() || recoveryWatch.isHurried();
    }

    /** Stops following logs and the leader. May be called from any thread. */
    void disarm() {
        triggers.close();
    }

    /** The descriptions of the active faults, empty for none. */
    public String inForce() {
        return active.windows().stream()
                .filter(window -> window.error == null)
                .map(window -> window.fault.description())
                .collect(Collectors.joining(" + "));
    }

    /** Skips all further waits except those for heals, because the run is being stopped. Any thread may call it. */
    public void hurry() {
        recoveryWatch.hurry();
        records.windows().stream()
                .map(window -> window.injection)
                .filter(Objects::nonNull)
                .forEach(Injection::hurry);
    }

    /** Whether the last step has begun, which is the recovery or the heal of everything. May be called from any thread. */
    boolean isEnding() {
        return ending;
    }

    /** Heals the active faults, the latest first, and then restores the whole cluster. */
    void healAll() {
        ending = true;
        disarm();
        do {
            perform("heal", null);
        } while (!active.isEmpty());
        active.starting.forget(active.starting.names());
        LOG.info("the run was stopped early; faults still active: {}", recoveryWatch.restore());
    }

    /**
     * Performs {@code inject} or {@code heal} with a fault's number, or {@code resume} or {@code recover}. A heal without a number
     * heals the latest active fault. Never throws: what goes wrong is an incident, and the run goes on to its end.
     */
    Completion perform(String function, @Nullable Object value) {
        Object result;
        stepBeganInGradual = isGradualActive(); // A fault counts as active only until its heal begins.
        try {
            if (imminent().isEmpty()) {
                active.starting.review();
            }
            result = switch (function) {
                case "inject" -> injector.inject(number(value));
                case "heal" ->
                    (value == null ? active.latest() : active.find(number(value)))
                            .map(this::heal)
                            .orElse("nothing to heal");
                case LoadWaitsRecord.RESUME -> describe(awaitRecovery());
                case "recover" -> recover();
                default -> throw new IllegalArgumentException("no fault function " + function);
            };
        } catch (RuntimeException | Error e) {
            LOG.error("{} {} went wrong", function, value, e);
            String problem = "the harness could not " + function + ": " + e.getMessage();
            records.fail(problem);
            result = problem;
        }
        stepBeganInGradual = false;
        records.saveAfterStep(ending);
        return Completion.ok(result);
    }

    private String heal(FaultState window) {
        String result = healer.heal(window, ending);
        if (!ending) {
            injector.healed(window.planned);
        }
        return result;
    }

    private static int number(@Nullable Object value) {
        return Integer.parseInt(String.valueOf(value));
    }

    /** After a closing load or late writes the system must be recovered once more, so that the final reads find its replicas in step. */
    private String recover() {
        boolean late = !requestsEnded.getAsBoolean();
        Recovery earlier = records.recovery();
        Recovery seen = earlier == null ? awaitRecovery() : earlier;
        if (earlier != null || late) {
            seen = recoveryWatch.confirm(seen, recoveryTime, requestsEnded);
        }
        records.recovered(seen);
        if (seen.recoveredAt() != null) {
            supervisor
                    .awaitStable(recoveryWatch::isHurried)
                    .forEach(node -> records.fail(node + " kept exiting after the last fault"));
        }
        afterRecovery.run();
        watch.check("at the end");
        return describe(seen);
    }

    private Recovery awaitRecovery() {
        ending = true;
        disarm();
        if (!pacing.searchesPoints() && (!pacing.optionalTriggers() || !pacing.traps())) {
            triggers.failures().forEach(records::fail);
        }
        Long healedAt = records.windows().stream()
                .map(window -> window.healEnd)
                .filter(Objects::nonNull)
                .max(Long::compare)
                .orElse(null);
        Recovery seen = recoveryWatch.recover(healedAt, chosen.recoveryTimeLeft(), restarts);
        if (seen.recoveredAt() == null && !recoveryWatch.isHurried()) {
            restarts.failed(recoveryTime).write(folder);
        }
        if (seen.recoveredAt() != null) {
            restarts.recovered().write(folder);
            active.starting.settle(active.starting.names());
        }
        active.starting.forget(active.starting.names());
        records.recovered(seen);
        return seen;
    }

    private static String describe(Recovery seen) {
        return seen.recoveredAt() != null ? "recovered" : "not recovered: " + seen.detail();
    }

    public FaultsRecord record() {
        return records.record();
    }
}
