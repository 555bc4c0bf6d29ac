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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Upgrades the same data again and again, with or without a trap. */
final class RepeatedUpgrade {
    /** A start may write after it is ready, but so does a timer. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final Duration AFTER_READINESS_MAX = Duration.ofSeconds(5);

    private static final Duration WORKER_START_MAX = Duration.ofSeconds(20);

    private final DeploymentParts parts;
    private final DeployedStack stack;
    private final StoredData data;
    private final CallTraffic traffic;
    private final Runnable restore;
    private boolean runs;

    /**
     * How a trial has ended.
     *
     * @param remains empty if the new version started, and replied as after an undisturbed upgrade
     * @param wasLate whether a read was wrong at first and then turned right, or a start took long
     * @param replies empty if the new version did not start
     */
    record Result(boolean sprang, Optional<Remains> remains, boolean wasLate, Map<Question, JourneyReply> replies) {
        static Result withoutReplies(boolean sprang, Optional<Remains> remains) {
            return new Result(sprang, remains, false, Map.of());
        }
    }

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
            if (!data.showsFill(second.replies())) {
                throw new SearchEnded("after an undisturbed upgrade, no read shows what the old version had written");
            }
            return UndisturbedUpgrade.of(first, second, data.learnVaryingFields());
        }
    }

    /** One more undisturbed upgrade shows which fields time alone has changed since the first two. */
    UndisturbedUpgrade control(UndisturbedUpgrade usual) {
        return usual.ignoringChangesIn(sample().replies());
    }

    private Sample sample() {
        StartCalls calls = reset();
        long began = parts.timer().now();
        startUndisturbed();
        Duration took = parts.timer().since(began);
        awaitQuiet(calls, () -> false);
        List<DurableCall> durable = calls.durable();
        try {
            Map<Question, JourneyReply> replies = data.exercise(StoredData.Patience.NONE);
            parts.containers().requireRunning();
            data.firstFailure(replies).ifPresent(wrong -> {
                throw failsUndisturbed(wrong.clause());
            });
            return new Sample(durable, took, calls.rejected(), replies);
        } catch (ServingContainers.Exit exit) {
            throw failsUndisturbed(exit.outcome().sentence());
        }
    }

    private void startUndisturbed() {
        stack.startFromNothing(stack.undisturbed).ifPresent(failure -> {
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

    private void awaitQuiet(StartCalls calls, BooleanSupplier interrupted) {
        long readyAt = parts.timer().now();
        parts.timer().await(WORKER_START_MAX, () -> interrupted.getAsBoolean() || !calls.lacksWorker());
        parts.timer()
                .await(
                        AFTER_READINESS_MAX,
                        () -> interrupted.getAsBoolean()
                                || (parts.timer().hasPassed(QUIET, readyAt) && calls.hasSettledFor(QUIET)));
    }

    /** @param suspect what an earlier attempt has left behind; if there is one, starts and reads get the recovery time */
    Result perform(CallTrap trap, UndisturbedUpgrade usual, Optional<Remains> suspect) {
        StartCalls calls = reset();
        TrappedStart start = new TrappedStart(parts, trap, traffic, calls, usual.startTime(), suspect);
        Optional<StartOutcome> failure;
        try {
            failure = stack.startFromNothing(start).or(() -> followReadyContainers(start, calls));
        } finally {
            start.disarm();
        }
        if (failure.isPresent() && !start.hasSprung()) {
            throw failsUndisturbed(failure.get().sentence());
        } else if (failure.isPresent()) {
            boolean wasRejected = !usual.rejected().containsAll(calls.rejected());
            return Result.withoutReplies(
                    true, Optional.of(Remains.of(failure.get(), wasRejected, calls.latestNewCall())));
        }
        runs = true;
        return start.hasSprung()
                ? compare(usual, suspect.isPresent() ? parts.recoveryTime() : LateReads.BRIEF, start.wasLate())
                : Result.withoutReplies(false, Optional.empty());
    }

    /** A container may migrate, and fail at it, after it counts as ready. Returns the start that has failed. */
    private Optional<StartOutcome> followReadyContainers(TrappedStart start, StartCalls calls) {
        for (int starts = 1; ; starts++) {
            awaitQuiet(calls, start::holdsCall);
            boolean sprang = start.disturbs();
            Optional<DeployedContainer> exited =
                    stack.changed().stream().filter(DeployedStack::hasExited).findFirst();
            if (exited.isEmpty() && !sprang) {
                return Optional.empty();
            } else if (exited.isPresent() && !start.startsAgain(exited.get(), starts)) {
                return Optional.of(StartOutcome.failed(exited.get(), Duration.ZERO));
            }
            Optional<StartOutcome> failure = stack.startAll(start);
            if (failure.isPresent()) {
                return failure;
            }
        }
    }

    private Result compare(UndisturbedUpgrade usual, Duration patience, boolean startedLate) {
        LateReads late = new LateReads(parts.timer(), patience);
        parts.containers().markLogs();
        try {
            Map<Question, JourneyReply> replies = data.exercise((question, reply, again) ->
                    late.settle(question.title(), reply, each -> usual.differences(question, each), again));
            parts.containers().requireRunning();
            Optional<Remains> remains = usual.firstWrong(replies)
                    .map(wrong -> Remains.of(wrong, parts.containers().logWithError(StackVersion.NEW)));
            return new Result(true, remains, startedLate || late.hasSeenLateReply(), replies);
        } catch (ServingContainers.Exit exit) {
            runs = false;
            return Result.withoutReplies(true, Optional.of(Remains.ofExit(exit.outcome())));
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
