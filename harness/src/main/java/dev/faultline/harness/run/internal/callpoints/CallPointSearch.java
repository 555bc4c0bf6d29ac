package dev.faultline.harness.run.internal.callpoints;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.fault.internal.call.CallEffect;
import dev.faultline.harness.fault.internal.call.CallPoint;
import dev.faultline.harness.fault.internal.call.CallTraffic;
import dev.faultline.harness.fault.internal.call.CallTrap;
import dev.faultline.harness.run.Progress;
import dev.faultline.harness.run.internal.callpoints.DataProblem.Kind;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.internal.CallPointsRecord;
import dev.faultline.harness.store.internal.CallPointsRecord.Outcome;
import dev.faultline.harness.store.internal.CallPointsRecord.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the clients and the faults of a run with traps at calls. It needs a thread of its own, because each step depends on the last.
 *
 * <p>The data is inspected after each trial, but missing work does not hold up the next one. The trials of one effect share the wait for
 * it. That wait comes before the next effect, because a restart can free work that a reset has stranded. The search ends at its first violation.
 */
final class CallPointSearch implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(CallPointSearch.class);
    private static final Duration REPORTS_APART = Duration.ofSeconds(20);

    /** An operation may fail early on a connection that an earlier trial has broken. */
    private static final int ATTEMPTS = 3;

    private final SearchRequest request;
    private final TrialClients clients;
    private final DataInspector inspector;
    private final CallTraffic traffic;
    private final SearchTimer timer;
    private final Progress progress;
    private final RecoveryCalls recovery;
    private final TracedOperations operations;
    private final TrialPerformer performer;
    private final TrialPlanner planner;
    private final ViolationTracer blame;
    private final TrialLog log = new TrialLog();
    private final List<OperationProfile> profiles = new ArrayList<>();
    private final List<String> idle = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final long began;
    private long reportedAt;

    /** When the system was back after the latest reset or kill. */
    private OptionalLong recoveredAt = OptionalLong.empty();

    private volatile boolean over;
    private volatile Duration expectedEnd = Duration.ZERO;
    private volatile @Nullable String unfinished = "the run was stopped";
    private volatile @Nullable Violation violation;

    CallPointSearch(
            SearchRequest request,
            TrialClients clients,
            DataInspector inspector,
            SearchedSystem system,
            CallTraffic traffic,
            SearchTimer timer,
            Progress progress) {
        this.request = request;
        this.clients = clients;
        this.inspector = inspector;
        this.traffic = traffic;
        this.timer = timer;
        this.progress = progress;
        recovery = new RecoveryCalls(timer, inspector::rightAt);
        operations = new TracedOperations(clients, inspector, system, traffic, timer, request, recovery);
        performer = new TrialPerformer(operations, clients, system, traffic, timer);
        planner = new TrialPlanner(profiles, system);
        blame = new ViolationTracer(request, log, clients, inspector, performer);
        began = timer.now();
        reportedAt = began;
    }

    @Override
    public void run() {
        try {
            discover();
            if (request.named().isEmpty()) {
                tryEveryCall();
            } else {
                request.named().forEach(this::tryNamed);
            }
            unfinished = null;
        } catch (SearchEnded e) {
            unfinished = e.getMessage()
                    + (violation != null || log.sprung.isEmpty()
                            ? ""
                            : " (the last trap was '"
                                    + log.sprung
                                            .get(log.sprung.size() - 1)
                                            .suspect()
                                            .trap() + "')");
        } catch (RuntimeException | Error e) {
            LOG.error("the call-point search went wrong", e);
            unfinished = "the harness could not go on: " + e;
        } finally {
            operations.beginTrace();
            expectedEnd = timer.since(began);
            over = true;
            clients.operations.end();
        }
    }

    private void discover() {
        CallDiscovery discovery = new CallDiscovery(operations, inspector, traffic, timer, request);
        List<String> functions = discovery.warmUp(clients.functions());
        clients.functions().stream()
                .filter(function -> !functions.contains(function))
                .forEach(function -> notes.add("the load sent no " + function + ", so its calls were not tried"));
        idle.addAll(discovery.watchIdle());
        functions.forEach(function -> profiles.add(operations.remember(discovery.observe(function))));
        recovery.exclude(traffic.seen());
        report(
                "calls",
                profiles.stream()
                        .map(each -> each.function() + " has " + each.points().size() + " call points")
                        .collect(Collectors.joining(", ")));
        if (profiles.stream().allMatch(each -> each.points().isEmpty())) {
            throw new SearchEnded("no operation made a call between tiers that the idle system does not make");
        }
    }

    /** Calls that only some operations make come second, because they may be those of a slow timer. */
    private void tryEveryCall() {
        List<List<CallTrial>> batches = request.effects().stream()
                .map(effect -> plan(planner.at(any -> true, effect)))
                .toList();
        for (boolean required : List.of(true, false)) {
            batches.stream()
                    .map(batch -> batch.stream()
                            .filter(trial -> trial.isRequired() == required)
                            .toList())
                    .filter(batch -> !batch.isEmpty())
                    .forEach(this::tryAll);
        }
        tryRecoveryCalls(request.effects());
    }

    /** A fix may replace the call that a regression test names, so the test then tries the calls that may have taken its place. */
    private void tryNamed(List<CallTrap> chain) {
        CallTrap first = chain.get(0);
        List<CallTrial> trials = planner.at(first);
        if (trials.isEmpty() && traffic.seen().contains(first.point())) {
            throw new SearchEnded(
                    "the system reaches '" + first.point().text() + "', but no single operation was seen to");
        } else if (trials.isEmpty()) {
            trials = planner.at(point -> point.link().equals(first.point().link()), first.effect());
            notes.add("no operation reaches '" + first.point().text() + "', so the trap was tried at every call on "
                    + first.point().link());
        } else if (chain.size() > 1) {
            trials = trials.stream()
                    .map(trial -> TrialPlanner.then(trial, chain.get(1), request.recoveryTime()))
                    .toList();
        }
        int earlier = log.planned.size();
        BooleanSupplier reached = () -> log.planned.stream()
                .skip(earlier)
                .anyMatch(trial -> trial.outcome == Outcome.UNDECIDED && trial.traps.size() == chain.size());
        tryAll(plan(trials));
        if (chain.size() > 1 && !reached.getAsBoolean()) {
            notes.add("the recovery did not reach '" + chain.get(1).point().text()
                    + "', so the trap was tried at its other calls");
            tryRecoveryCalls(List.of(chain.get(1).effect()));
        }
        if (!reached.getAsBoolean()) {
            throw new SearchEnded("the trap '" + CallTrap.text(chain) + "' never sprang");
        }
        awaitRedelivery();
    }

    private void tryRecoveryCalls(List<CallEffect> effects) {
        List<RecoveryCalls.Call> calls = recovery.take();
        do {
            for (CallEffect effect : effects) {
                if (effect != CallEffect.RACE) {
                    // A call that did not come again was probably a timer's.
                    tryAll(plan(calls.stream()
                            .map(call -> planner.inRecovery(call, effect))
                            .filter(trial -> !log.hasMissed(trial.last().point()))
                            .toList()));
                }
            }
            awaitRedelivery();
            calls = recovery.take();
        } while (!calls.isEmpty());
        if (recovery.isFull()) {
            notes.add(
                    "only the first " + RecoveryCalls.CALLS_MAX + " call points of retries and recoveries were tried");
        }
    }

    private List<CallTrial> plan(List<CallTrial> trials) {
        log.planned.addAll(trials);
        return trials.stream()
                .filter(trial -> trial.outcome == Outcome.NOT_TRIED)
                .toList();
    }

    private void tryAll(List<CallTrial> trials) {
        for (CallTrial trial : trials) {
            if (request.timeLimit()
                    .filter(limit -> timer.hasPassed(limit, began))
                    .isPresent()) {
                requireRight();
                throw new SearchEnded("it reached its --time-limit with about "
                        + log.timeLeft().toSeconds() + " s of trials left");
            }
            showProgress();
            long start = timer.now();
            int attempts = trial.isRequired() ? ATTEMPTS : 1;
            try {
                while (!attempt(trial) && --attempts > 0) {
                    awaitService(trial.operation);
                }
            } finally {
                trial.took = timer.since(start);
            }
        }
        requireRight();
    }

    private boolean attempt(CallTrial trial) {
        boolean sprung = performer.perform(trial, () -> {
            log.sprung.add(trial);
            recovery.follow(trial);
        });
        boolean interrupted = sprung && trial.last().effect() != CallEffect.RACE;
        if (interrupted) {
            recoveredAt = OptionalLong.of(timer.now());
        }
        boolean right =
                inspector.becomesRight(inspector.problems().isEmpty() ? trial.operation.workTime() : Duration.ZERO);
        // A named trap is checked before any further operation can finish its work for it.
        if (!right
                && (!request.named().isEmpty()
                        || inspector.isCertainlyWrong()
                        || timer.hasPassed(request.recoveryTime(), inspector.rightAt()))) {
            requireRight();
        }
        if (interrupted) {
            awaitService(trial.operation);
        }
        return sprung;
    }

    /** A worker has no port, so only its calls or their results show that it is back. */
    private void awaitService(OperationProfile usual) {
        OperationTrace trace = operations
                .untilServed(usual.function())
                .orElseThrow(() -> new SearchEnded("the workload ran out of operations"))
                .trace();
        if (!operations.awaitWork(usual)) {
            inspector.watch(
                    request.recoveryTime(),
                    () -> inspector.problems().isEmpty()
                            || trace.points().keySet().containsAll(usual.required()));
            operations.awaitQuiet();
        }
    }

    /** A queue may repeat interrupted work long after the data looks right. */
    private void awaitRedelivery() {
        BooleanSupplier waited =
                () -> recoveredAt.isEmpty() || timer.hasPassed(request.recoveryTime(), recoveredAt.getAsLong());
        if (!waited.getAsBoolean()) {
            expectedEnd = timer.since(began).plus(request.recoveryTime());
            report(
                    "waiting",
                    "up to " + Excerpts.seconds(request.recoveryTime()) + " for redelivered work (--recovery-time)");
            inspector.watch(request.recoveryTime(), waited);
            requireRight();
        }
    }

    private void requireRight() {
        if (!inspector.isCertainlyWrong()) {
            if (inspector.isRight()) {
                return;
            }
            report(
                    "waiting",
                    "up to " + Excerpts.seconds(request.workTimeout()) + " for work that may be late: "
                            + Excerpts.line(inspector.problems().get(0).sentence()));
        }
        if (inspector.isCertainlyWrong() || !inspector.becomesRight(request.workTimeout())) {
            DataProblem first = inspector.problems().get(0);
            if (first.kind() != Kind.UNANSWERED) {
                violation = blame.atEndOfTrials();
            }
            throw new SearchEnded(first.sentence());
        }
    }

    private void showProgress() {
        Duration left = log.timeLeft().plus(request.recoveryTime());
        Optional<Duration> cut = request.timeLimit()
                .filter(limit -> timer.since(began).plus(log.timeLeft()).compareTo(limit) > 0);
        expectedEnd = cut.orElse(timer.since(began).plus(left));
        if (timer.hasPassed(REPORTS_APART, reportedAt)) {
            long total = log.planned.size() - log.count(Outcome.LEFT_OUT);
            report(
                    "searching",
                    (total - log.count(Outcome.NOT_TRIED)) + " of " + total + " trials are done, and about "
                            + left.toSeconds() + " s are left"
                            + (cut.isPresent() ? "; a search that --time-limit ends cannot be VALID" : ""));
        }
    }

    private void report(String step, String detail) {
        progress.step(step, Secrets.mask(detail), timer.since(reportedAt).toMillis());
        reportedAt = timer.now();
    }

    /** How long the whole search will take, as far as that is known now. Any thread may ask. */
    Duration expectedEnd() {
        return over
                ? expectedEnd
                : Collections.max(List.of(expectedEnd, timer.since(began).plus(request.idleTime())));
    }

    /** Whether all work has had its time or the data is wrong anyway, so that the end of the run need not wait. */
    boolean isDecided() {
        return unfinished == null || violation != null;
    }

    /** Whether it has ended at a violation after it had waited. */
    boolean hasWaitedInVain() {
        Violation found = violation;
        return found != null && found.mayBeLate();
    }

    /** What the search has done. Call it after the final operations, which may show a violation that no inspection could see. */
    CallPointsRecord record() {
        if (unfinished == null) {
            violation = blame.afterFinalOperations().orElse(null);
        }
        Map<String, List<CallPointsRecord.Step>> healthy = new LinkedHashMap<>();
        profiles.forEach(each -> healthy.put(each.function(), each.steps()));
        List<String> undecoded = profiles.stream()
                .flatMap(each -> each.points().values().stream())
                .filter(message -> message.bytes() > 0)
                .map(message -> CallPoint.of(message).link())
                .distinct()
                .toList();
        String reason = violation == null ? unfinished : null;
        return new CallPointsRecord(
                healthy,
                idle,
                undecoded,
                log.planned.stream()
                        .map(trial -> trial.record(inspector.rightAt()))
                        .toList(),
                notes,
                reason == null ? null : Secrets.mask(reason),
                violation);
    }
}
