package dev.faultline.harness.inject;

import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.Aim;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.FaultPlan;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.OtherFaults;
import dev.faultline.harness.fault.PlanEntry;
import dev.faultline.harness.fault.Planned;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.Target;
import dev.faultline.harness.fault.Watch;
import dev.faultline.harness.fault.call.CallFault;
import dev.faultline.harness.fault.kind.membership.EmptiedMembers;
import dev.faultline.harness.fault.kind.membership.RebuildMember;
import dev.faultline.harness.fault.kind.process.Kill;
import dev.faultline.harness.fault.kind.process.UnsyncedKill;
import dev.faultline.harness.fault.kind.version.Upgrade;
import dev.faultline.harness.fault.trigger.TriggerDispatcher;
import dev.faultline.harness.fault.trigger.TriggeredFault;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.time.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the faults of a plan: it chooses their nodes, inspects the cluster, and injects them. */
final class Injector {
    private static final Logger LOG = LoggerFactory.getLogger(Injector.class);
    private static final Duration ELECTION_TIME = Duration.ofSeconds(5);
    private static final Duration LEADER_POLL = Duration.ofMillis(20);
    private static final long RECENT_NANOS = Duration.ofSeconds(2).toNanos();

    private final Field field;
    private final Topology topology;
    private final RunClock clock;
    private final FaultPlan plan;
    private final IntUnaryOperator quorum;
    private final Watch watch;
    private final ActiveFaults active;
    private final TriggerDispatcher triggers;
    private final FaultRecorder records;
    private final FaultPacer pacer;
    private final PausablePlanClock planClock;
    private volatile Predicate<PlanEntry> isFinal = entry -> false;
    private final Map<Integer, Supplier<InjectionResult>> chosen = new ConcurrentHashMap<>();
    final EmptiedMembers emptied = new EmptiedMembers();
    private volatile long loadEnd = Long.MAX_VALUE;

    Injector(
            RunClock clock,
            FaultPlan plan,
            IntUnaryOperator quorum,
            Watch watch,
            ActiveFaults active,
            TriggerDispatcher triggers,
            FaultRecorder records,
            FaultPacer pacer,
            PausablePlanClock planClock) {
        this.planClock = planClock;
        this.pacer = pacer;
        this.field = clock.field();
        this.topology = field.system().topology(field.cluster().names());
        this.clock = clock;
        this.plan = plan;
        this.quorum = quorum;
        this.watch = watch;
        this.active = active;
        this.triggers = triggers;
        this.records = records;
    }

    /** Notes when the load ends, and arms the triggers. */
    void start(Duration timeLimit, Predicate<PlanEntry> finalRestarts) {
        isFinal = finalRestarts;
        loadEnd = timeLimit.toNanos();
        if (!triggers.isEmpty()) {
            triggers.start(loadEnd - endMargin());
        }
    }

    /** Waits for what the next fault needs after this one was healed. */
    void healed(PlanEntry entry) {
        pacer.afterHeal(entry, loadEnd() - endMargin());
    }

    /** Notes that the load goes on until this time if a fault needs it. */
    void extend(Duration end) {
        loadEnd = end.toNanos();
    }

    /** Lets this entry, whose nodes are chosen, take the place of the plan's entry with its number. */
    void choose(Scheduled entry, List<String> leaders, @Nullable TriggeredFault firing) {
        chosen.put(entry.number(), () -> {
            if (!CallFault.staysInRelay(entry.fault())) {
                watch.check("before " + entry.name(), entry.name(), active.expectedDown(), false);
            }
            return begin(entry, entry.fault(), leaders, firing);
        });
    }

    /** Injects the fault with this number, unless it has to be left out. */
    InjectionResult inject(int number) {
        Supplier<InjectionResult> own = chosen.remove(number);
        if (own != null) {
            return own.get();
        }
        return triggers.take(number)
                .map(this::injectTriggered)
                .orElseGet(() -> injectPlanned(plan.faults().get(number - 1)));
    }

    /** The wait from the end of an entry's injection to its heal; zero if it is not active. */
    Duration untilHeal(PlanEntry entry) {
        return active.find(entry.number())
                .map(window -> clock.isRealTime() ? window.untilHeal : entry.hold())
                .orElse(Duration.ZERO);
    }

    private InjectionResult injectPlanned(PlanEntry planned) {
        if (isFinal.test(planned)) {
            return injectFinal((Scheduled) planned);
        }
        if (planned instanceof Planned random
                && !plan.offsets().containsKey(random.number())
                && !pacer.await(random, loadEnd() - endMargin())) {
            return InjectionResult.leftOut(planned, "the cluster is still recovering");
        }
        long start = clock.now();
        inspectBefore(planned, start);
        if (planned instanceof Scheduled scheduled) {
            return injectScheduled(scheduled);
        }
        List<String> nodes = field.cluster().names();
        Planned random = (Planned) planned;
        // Starting nodes are slow to report their leader.
        boolean needsLeader = random.aim().map(Aim::needsLeader).orElse(random.target() == Target.LEADER);
        List<String> leaders = pacer.isRecovering() && !needsLeader
                ? List.of()
                : awaitLeaders(known ->
                        random.aim().map(aim -> aim.knowsLeaders(known)).orElse(true));
        TargetChooser placement = new TargetChooser(
                plan,
                nodes,
                leaders,
                quorums(),
                drawn -> pacer.allowsRandom(drawn) && active.supervisor.allows(drawn) && emptied.allows(drawn, field));
        Optional<Planned> placed = placement.place(
                random,
                Stream.concat(active.faults().stream(), triggers.imminent().stream())
                        .toList());
        if (placed.isEmpty()) {
            return InjectionResult.leftOut(planned, "the active faults leave no room for it");
        }
        Fault fault = placed.get().resolveAmong(nodes, leaders);
        if (clock.isRealTime() && missesLoad(start)) {
            return InjectionResult.leftOut(planned, "the load is about to end");
        }
        return begin(placed.get(), fitted(fault, random), leaders, null);
    }

    /** A kill at the end of the load does not wait for unsynced data, because no client would see the rest of it. */
    private Fault fitted(Fault fault, Planned planned) {
        boolean late = clock.now() + UnsyncedKill.WAIT_MAX.plus(planned.hold()).toNanos() > loadEnd();
        return fault instanceof UnsyncedKill && late && planned.number() > 1 ? new Kill(fault.targets()) : fault;
    }

    private InjectionResult injectFinal(Scheduled restart) {
        if (!pacer.awaitFinalRestart()) {
            return InjectionResult.leftOut(restart, "the cluster does not serve again");
        }
        inspectBefore(restart, clock.now());
        List<String> leaders = field.leaders(topology);
        Scheduled now = new Scheduled(restart.number(), restart.fault(), Duration.ofNanos(clock.now()), restart.hold());
        return begin(now, restart.fault(), leaders, null);
    }

    private InjectionResult injectScheduled(Scheduled entry) {
        List<String> early = entry.needsLeader() ? List.of() : field.leaders(topology);
        clock.awaitTime(entry.at().toNanos(), FaultPlanGenerator.AHEAD);
        List<String> leaders =
                entry.needsLeader() ? awaitLeaders(known -> !entry.lacksLeader(triggers.roles(known, null))) : early;
        return begin(entry, entry.resolve(triggers.roles(leaders, null)), leaders, null);
    }

    /** Nothing is inspected first, since every moment adds to the latency. The heal is followed by the usual inspection. */
    private InjectionResult injectTriggered(TriggeredFault firing) {
        Scheduled entry = firing.entry();
        try {
            return triggers.confirm(firing)
                    ? begin(entry, entry.fault(), firing.leaders(), firing)
                    : InjectionResult.leftOut(entry, "its moment has passed");
        } finally {
            triggers.injected(firing, active.find(entry.number()).map(any -> untilHeal(entry)));
        }
    }

    private InjectionResult begin(
            PlanEntry planned, Fault drawn, List<String> leaders, @Nullable TriggeredFault firing) {
        Optional<Fault> fitted =
                drawn instanceof Upgrade upgrade ? upgrade.fittedTo(field, !active.isEmpty()) : Optional.of(drawn);
        return fitted.map(fault -> beginFitted(planned, fault, leaders, firing))
                .orElseGet(() -> InjectionResult.leftOut(planned, "its nodes already run the new version"));
    }

    private InjectionResult beginFitted(
            PlanEntry planned, Fault fault, List<String> leaders, @Nullable TriggeredFault firing) {
        Optional<String> conflict = active.conflict(fault);
        if (conflict.isPresent()) {
            throw new IllegalStateException(planned.name() + " (" + fault.description() + "): " + conflict.get());
        }
        QuorumCalculator quorums = quorums();
        List<Fault> all =
                Stream.concat(active.faults().stream(), Stream.of(fault)).toList();
        // A recorded leader that does not work counts as deposed, but the loss of a balancer causes no election.
        List<String> atStake =
                leaders.stream().filter(node -> !quorums.isOnlyIdle(node, all)).toList();
        FaultState window =
                new FaultState(planned, fault, atStake, quorums.ledBy(leaders).left(List.of(fault)), clock.now());
        window.firing = firing;
        window.untilHeal = planned.hold();
        boolean startsGroup = active.isBetweenGroups();
        OtherFaults others = active.add(window);
        // While faults overlap, one may replace the leader that another found, so segments rely on none.
        records.begins(window, startsGroup, quorums);
        try {
            Field among = field.among(others);
            Injection injection =
                    fault instanceof RebuildMember rebuild ? emptied.inject(rebuild, among) : among.inject(fault);
            window.injection = injection;
            window.measuredFor = injection.measuredFor().toNanos();
            window.overlap = clock.isRealTime() ? window.measuredFor : 0;
            window.holdStart = clock.now() - window.overlap;
            records.times().changes(window.holdStart);
            // The first measurement is over, and the last is expected to take as long.
            window.untilHeal = Duration.ofNanos(Math.max(0, planned.hold().toNanos() - 2 * window.overlap));
            window.injectEnd = window.holdStart - injection.stoodInPart().toNanos();
            records.settled(window, active.windows(), clock.now());
            if (planned instanceof Scheduled) {
                triggers.started(firing == null ? planned.number() : firing.source(), fault, window.holdStart);
            }
        } catch (RuntimeException e) {
            LOG.error("{}: {} could not be injected", planned.name(), fault.summary(), e);
            window.fail("could not be injected: " + e.getMessage());
        }
        return new InjectionResult(planned.name() + " " + fault.summary(), true);
    }

    /**
     * Whether a random fault might take effect only after the load, which would make the run unknown through no fault of the system.
     * On a busy machine injecting takes about as long as inspecting the cluster just did.
     */
    private boolean missesLoad(long start) {
        long now = clock.now();
        return now + Math.max(now - start, endMargin()) > loadEnd();
    }

    private long loadEnd() {
        return Math.max(loadEnd, loadEnd + planClock.waited()); // The sum overflows if the load has no end.
    }

    private long endMargin() {
        return Math.min(FaultState.TOLERANCE_NANOS, loadEnd / 10);
    }

    /** A fault that follows another step closely does not wait for the network's inspection, which its heal makes up for. */
    private void inspectBefore(PlanEntry planned, long now) {
        List<FaultState> windows = records.windows();
        boolean recent = false;
        if (!windows.isEmpty()) {
            Long healed = windows.get(windows.size() - 1).healEnd;
            recent = healed == null || now - healed < RECENT_NANOS;
        }
        boolean hurried = clock.isRealTime() && (recent || pacer.isRecovering());
        watch.check("before " + planned.name(), planned.name(), active.expectedDown(), !hurried);
    }

    /** Whether a fault has taken effect or failed. A simulated fault counts from its start. */
    boolean hasBegun(FaultState window) {
        return !clock.isRealTime() || window.injectEnd != null || window.error != null;
    }

    /** The known leaders at this moment. */
    List<String> leaders() {
        return field.leaders(topology);
    }

    private QuorumCalculator quorums() {
        List<String> nodes = field.cluster().names();
        return QuorumCalculator.of(field.system().topology(nodes), nodes, quorum.applyAsInt(nodes.size()))
                .needingAll(field.system() instanceof ServesOneApplication);
    }

    /** The known leaders, as soon as they suffice or an election has had its time. */
    private List<String> awaitLeaders(Predicate<List<String>> suffice) {
        List<String> leaders = new ArrayList<>();
        Await.until(field.clock(), ELECTION_TIME, LEADER_POLL, () -> {
            leaders.clear();
            leaders.addAll(field.leaders(topology));
            return suffice.test(leaders);
        });
        return List.copyOf(leaders);
    }
}
