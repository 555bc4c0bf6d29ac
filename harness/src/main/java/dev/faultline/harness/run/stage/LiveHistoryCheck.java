package dev.faultline.harness.run.stage;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.load.Recorder;
import dev.faultline.harness.load.execution.Execution;
import dev.faultline.harness.load.live.CheckScheduler;
import dev.faultline.harness.load.live.OnlineChecker;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.settings.Setting;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.system.capability.ServesOneApplication;
import dev.faultline.harness.time.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the history while it is recorded. A violation is printed at once, and either stops the run or ends its waits for a steady state.
 * With {@code --stop-on-violation=no}, which a mute implies, it only passes events on.
 */
final class LiveHistoryCheck implements Recorder, AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    /** By default a violation ends a run on real time that is planned to take at least this long. */
    private static final Duration LONG = Duration.ofMinutes(10);

    /** A faster load needs the processor time, so it is checked only if a violation is to stop it. */
    private static final double WATCHED_RATE_MAX = 1000;

    private final Recorder recorder;
    private final @Nullable OnlineChecker checker;
    private final CheckScheduler rounds;

    private LiveHistoryCheck(Recorder recorder, @Nullable OnlineChecker checker, CheckScheduler rounds) {
        this.recorder = recorder;
        this.checker = checker;
        this.rounds = rounds;
    }

    /**
     * @param recorder gets every event too
     * @param driven whether a driver decides on the load, as in a capacity drill
     */
    static LiveHistoryCheck of(
            RunContext run, Recorder recorder, Execution execution, Scheduler scheduler, boolean driven) {
        Test test = run.test;
        long limit = test.shape().timeLimit().toNanos();
        boolean wanted = isWanted(test, execution.isRealTime());
        boolean watched = isWatched(test)
                && execution.isRealTime()
                && !driven
                && test.shape().rate() <= WATCHED_RATE_MAX;
        Optional<OnlineChecker> checker =
                wanted || watched ? OnlineChecker.of(test.workload().checker(test.options()), limit) : Optional.empty();
        if (checker.isEmpty()) {
            if (wanted) {
                OnlineChecker.whyNot(test.workload(), test.options()).ifPresent(run.progress::note);
            }
            return new LiveHistoryCheck(recorder, null, CheckScheduler.NONE);
        }
        poll(run, checker.get(), scheduler, wanted);
        return new LiveHistoryCheck(
                recorder, checker.get(), execution.rounds(checker.get(), scheduler, run.folder.live()));
    }

    /** Reacts to an {@code always} check of the user's that is false. */
    static void onFalseCheck(RunContext run, CheckResultRecord check) {
        boolean wanted = isWanted(run.test, true);
        if (!(wanted || isWatched(run.test)) || run.isStopped() || !run.falseChecks.add(check.name())) {
            return;
        }
        String violation = "the check \"" + check.name() + "\" is false";
        if (wanted || needsNoFault(run)) {
            run.stop();
            run.progress.note(violation + "; stopping the run (--stop-on-violation)");
        } else {
            run.progress.note(violation + (check.output().isBlank() ? "" : ": " + Excerpts.line(check.output())));
        }
    }

    /** A search reports its own violations. */
    private static boolean isWatched(Test test) {
        return test.stopOnViolation() == null
                && !test.settings().get(Setting.RAPID)
                && !test.plan().wantsAll();
    }

    /** A test of an application is part of a build, which should not wait for faults that can add nothing. */
    private static boolean needsNoFault(RunContext run) {
        return run.test.system() instanceof ServesOneApplication && !run.faultsBegan.getAsBoolean();
    }

    /** On virtual time the user must ask for it, because such a run is short and a stored one must replay as it was. */
    private static boolean isWanted(Test test, boolean realTime) {
        if (test.settings().sendSingleOperations()) {
            return false; // Such a search stops by itself, once it has traced the violation.
        }
        Boolean requested = test.stopOnViolation();
        return requested == null
                ? realTime
                        && !test.plan().wantsAll()
                        && test.shape().timeLimit().compareTo(LONG) >= 0
                : requested;
    }

    /**
     * Polls for a violation until the load ends. The rest of the run is short and adds evidence, so it is not stopped.
     */
    private static void poll(RunContext run, OnlineChecker checker, Scheduler scheduler, boolean stops) {
        long now = scheduler.nanos();
        if (now - run.delay.applyAsLong(now) >= run.test.shape().timeLimit().toNanos()) {
            return;
        }
        Optional<OnlineChecker.Found> found = checker.found();
        if (found.isPresent()) {
            run.historyIsInvalid = true;
            run.progress.step("violation", found.get().violation(), found.get().nanos() / 1_000_000);
            if (stops || needsNoFault(run)) {
                checker.ended(now);
                run.progress.note("stopping the run (--stop-on-violation)");
                run.stop();
            }
        } else if (!checker.hasGivenUp()) {
            scheduler.at(now + POLL.toNanos(), () -> poll(run, checker, scheduler, stops));
        } else if (stops) {
            run.progress.note("--stop-on-violation can no longer act: the rest of the run is checked when it ends");
        }
    }

    @Override
    public void invoked(Invocation invocation) {
        recorder.invoked(invocation);
        if (checker != null) {
            checker.invoked(invocation);
        }
    }

    @Override
    public void completed(Invocation invocation, long nanos, Completion completion) {
        recorder.completed(invocation, nanos, completion);
        if (checker != null) {
            checker.completed(invocation, nanos, completion);
        }
    }

    @Override
    public void flush() {
        recorder.flush();
    }

    @Override
    public void close() {
        rounds.close();
    }
}
