package dev.faultline.harness.search.deploy;

import dev.faultline.checkers.journey.JourneyReply;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.fault.call.CallTraffic;
import dev.faultline.harness.fault.call.CallTrap;
import dev.faultline.harness.fault.call.DurableCall;
import dev.faultline.harness.search.deploy.StoredData.Question;
import dev.faultline.harness.search.deploy.UndisturbedUpgrade.Sample;
import dev.faultline.harness.search.frame.SearchEnded;
import dev.faultline.harness.support.PhaseCounter;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
/** Upgrades the same data again and again, with or without a trap. */
final class RepeatedUpgrade {
    /** A start may write after it is ready, but so does a timer. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final Duration AFTER_READINESS_MAX = Duration.ofSeconds(5);

    private final DeploymentParts parts;
    private final DeployedStack stack;
    private final StoredData data;
    private final CallTraffic traffic;
    private final Runnable restore;
    private final Set<String> knownHangs = new HashSet<>();
    private boolean runs;

    /**
     * How a trial has ended.
     *
     * @param remains empty if the new version started, and replied as after an undisturbed upgrade
     * @param wasLate whether a read was wrong at first, and then turned right
     */
    record Result(boolean sprang, Optional<Remains> remains, boolean wasLate) {}

    /**
     * Stops the stack, and keeps its data.
     *
     * @param save returns what restores the files of all containers
     */
    RepeatedUpgrade(DeploymentParts parts, StoredData data, CallTraffic traffic, Supplier<Runnable> save) {
        this.parts = parts;
        this.data = data;
        this.traffic = traffic;
        stack = parts.stack();
        stack.stop(stack.changed());
        // A deployment would not stop the others, so their order does not matter.
        AllAtOnce.each(stack.all(), DeployedContainer::stop);
        stack.replace(stack.changed(), StackVersion.NEW);
        restore = save.get();
    }

    /** @throws SearchEnded if the new version does not work even so */
    UndisturbedUpgrade learn() {
        try (PhaseCounter upgrades = parts.progress().phase("undisturbed upgrade", 2)) {
            upgrades.next();
            Sample first = sample();
            upgrades.next();
            Sample second = sample();
            return UndisturbedUpgrade.of(first, second, data.learnVaryingFields());
        } catch (ServingContainers.Exit exit) {
            throw failsUndisturbed(exit.outcome().sentence());
        }
    }

    private Sample sample() {
        StartCalls calls = reset();
        long began = parts.timer().now();
        startUndisturbed();
        Duration took = parts.timer().since(began);
        awaitQuiet(calls);
        List<DurableCall> durable = calls.durable();
        Map<Question, JourneyReply> replies = data.exercise(StoredData.Patience.NONE);
        data.firstFailure(replies).ifPresent(wrong -> {
            throw failsUndisturbed(wrong.clause());
        });
        return new Sample(durable, took, calls.rejected(), replies);
    }

    private void startUndisturbed() {
        stack.startFromNothing(DeployedStack.StartWatch.NONE).ifPresent(failure -> {
            throw failsUndisturbed(failure.sentence());
        });
        runs = true;
    }

    private static SearchEnded failsUndisturbed(String reason) {
        return new SearchEnded("the upgrade fails without any fault, which the fault upgrade would report: " + reason);
    }

    private StartCalls reset() {
        runs = false;
        stack.killAll();
        restore.run();
        StartCalls calls = new StartCalls(stack, parts.timer());
        traffic.listen(calls::add);
        return calls;
    }

    private void awaitQuiet(StartCalls calls) {
        long readyAt = parts.timer().now();
        parts.timer()
                .await(
                        AFTER_READINESS_MAX,
                        () -> parts.timer().hasPassed(QUIET, readyAt) && calls.hasWrittenNothingFor(QUIET));
    }

    /** @param patience how long a wrong read may take to turn right */
    Result perform(CallTrap trap, UndisturbedUpgrade usual, Duration patience) {
        StartCalls calls = reset();
        TrappedStart start = new TrappedStart(parts, trap, traffic, calls, usual.startTime(), knownHangs);
        Optional<StartOutcome> failure;
        try {
            failure = stack.startFromNothing(start);
            if (failure.isEmpty() && start.awaitLateCall(AFTER_READINESS_MAX)) {
                failure = stack.startAll(start);
            }
        } finally {
            start.disarm();
        }
        if (failure.isPresent() && !start.hasSprung()) {
            throw failsUndisturbed(failure.get().sentence());
        } else if (failure.isPresent()) {
            if (failure.get().exitCode().isEmpty()) {
                knownHangs.add(calls.latestNewCall());
            }
            boolean wasRejected = !usual.rejected().containsAll(calls.rejected());
            return new Result(true, Optional.of(Remains.of(failure.get(), wasRejected, calls.latestNewCall())), false);
        }
        runs = true;
        if (!start.hasSprung()) {
            return new Result(false, Optional.empty(), false);
        }
        LateReads late = new LateReads(parts.timer(), patience);
        Optional<Remains> remains = compare(usual, late);
        return new Result(true, remains, late.hasSeenLateReply());
    }

    private Optional<Remains> compare(UndisturbedUpgrade usual, LateReads late) {
        parts.containers().markLogs();
        try {
            Map<Question, JourneyReply> replies = data.exercise((question, reply, again) ->
                    late.settle(question.title(), reply, each -> usual.differences(question, each), again));
            return usual.firstWrong(replies)
                    .map(wrong -> Remains.of(wrong, parts.containers().logWithError(StackVersion.NEW)));
        } catch (ServingContainers.Exit exit) {
            runs = false;
            return Optional.of(Remains.ofExit(exit.outcome()));
        }
    }

    /** The end of the run waits for a recovery, so the last trial must not leave the stack broken. */
    void leaveRunning() {
        if (!runs) {
            reset();
            startUndisturbed();
        }
    }
}
