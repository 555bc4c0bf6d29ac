package dev.faultline.harness.run.stage;

import dev.faultline.checkers.history.Operation;
import dev.faultline.harness.client.capability.ReplaysJourney;
import dev.faultline.harness.inject.FaultProcess;
import dev.faultline.harness.load.Recorder;
import dev.faultline.harness.metrics.history.ReplyCategory;
import dev.faultline.harness.run.stage.ControlRequest.SearchAge;
import dev.faultline.harness.service.closing.RequestCounter;
import dev.faultline.harness.service.closing.SearchSamples;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.load.LoadWaitsRecord;
import dev.faultline.harness.store.load.RecoveryTerms;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Times the baseline and the closing load that a search sends from its own thread. */
final class SearchLoadDuration extends FixedLoadDuration implements SearchSamples, RequestCounter {
    private static final Duration POLL = Duration.ofMillis(2);

    /** Operations per second. A search at calls sends one request at a time, and reads all the data after each trial. */
    private static final double CALL_SEARCH_RATE_MAX = 50;

    private final RunContext run;
    private final BriefSamplePlanner planner;
    private final Clock clock;
    private final long origin;
    private final AtomicLong requests = new AtomicLong();
    private final AtomicLong errors = new AtomicLong();

    /** Null until the search has sent a whole closing load. */
    private volatile @Nullable RecoveryTerms terms;

    /** @param origin the reading of the clock at the history's time zero */
    SearchLoadDuration(RunContext run, LoadWaitPolicy rules, FaultProcess faults, Clock clock, long origin) {
        super(rules, faults);
        double rate = test.shape().rate();
        this.run = run;
        this.planner = new BriefSamplePlanner(
                rules,
                faults,
                run.sendsSingleOperations() ? Math.min(CALL_SEARCH_RATE_MAX, rate) : rate,
                true,
                run.canHaveControl(rules));
        this.clock = clock;
        this.origin = origin;
    }

    @Override
    public Recorder counting(IntFunction<String> nodeOf, Recorder history) {
        return new SampleRecorder(this, test.workload().servedLocally(), nodeOf, super.counting(nodeOf, history));
    }

    @Override
    public void countInvocation(int thread, long now) {
        requests.incrementAndGet();
        planner.windows.invoked(thread, now);
    }

    @Override
    public void countCompletion(int thread, Operation operation) {
        errors.addAndGet(ReplyCategory.to(operation).serves() ? 0 : 1);
        planner.windows.completed(thread, operation);
    }

    @Override
    public void takeBaseline(Round round, int roundsMax) {
        long from = now();
        long earlierRequests = requests.get();
        long earlierErrors = errors.get();
        repeat(round, roundsMax, () -> now() - from < BriefSamplePlanner.BASELINE.toNanos());
        long to = now();
        planner.baselineWasSent(from, to, 1e9 * (double) (requests.get() - earlierRequests) / (double) (to - from));
        // A server error can be the usual reply to a recorded step.
        if (test.workload() instanceof ReplaysJourney && errors.get() > earlierErrors) {
            planner.expectErrors();
        }
    }

    @Override
    public boolean isControl() {
        return run.controlFor != null;
    }

    @Override
    public void takeClosingSample(Round round) {
        if (!faults.isRecovered()) {
            return;
        }
        long from = now();
        planner.windows.closes(from);
        if (repeat(round, Integer.MAX_VALUE, () -> needsClosingLoad(from))) {
            RecoveryTerms ended = planner.windows.terms();
            if (ended.controlUntil() > 0) {
                SearchAge age = new SearchAge(requests.get(), now() - from);
                run.requestedControl = new ControlRequest(ended.controlUntil(), null, age);
            }
            terms = ended;
        }
    }

    /** A control that cannot keep up with a quick search ends once it has lasted as long. */
    private boolean needsClosingLoad(long from) {
        ControlRequest control = run.controlFor;
        SearchAge age = control == null ? null : control.search();
        if (control == null || age == null) {
            return planner.windows.goesOn(now());
        }
        return now() - from < age.closingNanos() || (requests.get() < age.requests() && now() < control.until());
    }

    /** Returns false if the run was stopped, or the workload has run out of operations. */
    private boolean repeat(Round round, int roundsMax, BooleanSupplier needed) {
        long from = now();
        long earlier = requests.get();
        int rounds = 0;
        while (rounds < roundsMax && !run.isStopped() && needed.getAsBoolean()) {
            if ((double) (requests.get() - earlier) > planner.rate() * (double) (now() - from) / 1e9) {
                clock.pause(POLL.toNanos());
            } else if (round.send()) {
                rounds++;
            } else {
                return false;
            }
        }
        return !run.isStopped();
    }

    private long now() {
        return clock.nanos() - origin;
    }

    @Override
    public void store(RunFolder folder, boolean stopped) {
        if (terms != null) {
            LoadWaitsRecord.read(folder).withSamples(terms, List.of()).write(folder);
        }
    }
}
