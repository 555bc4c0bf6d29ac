package dev.faultline.harness.run.stage;

import dev.faultline.harness.client.OperationTimeout;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.inject.FaultProcess;
import dev.faultline.harness.load.calibration.CalibratedLoad;
import dev.faultline.harness.option.RequestBursts;
import dev.faultline.harness.service.closing.ClosingLoad;
import dev.faultline.harness.service.closing.ClosingWindows;
import dev.faultline.harness.service.evidence.EvidenceTable;
import dev.faultline.harness.service.recovery.SampleLengths;
import dev.faultline.harness.service.steady.BaselineWait;
import dev.faultline.harness.service.steady.SteadyStateDetector;
import dev.faultline.harness.service.steady.TimingDecisionLog;
import dev.faultline.harness.settings.Test;
import dev.faultline.harness.store.load.RecoveryTerms;
import dev.faultline.harness.system.check.HasChecks;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Derives from a test and its run which times are compared to judge the recovery, and how strictly. */
final class RecoveryPlanner implements ClosingWindows.Surroundings {
    /** A ramp may begin at a rate that is too low for a sample. */
    private static final double RAMP_RATE_MIN = 10;

    /** A request that hangs is counted as failed this long after its timeout at the latest. */
    private static final Duration COUNT_GRACE = Duration.ofSeconds(2);

    final BaselineWait baseline;
    final ClosingWindows windows;

    private final RunContext run;
    private final Test test;
    private final LoadWaitPolicy rules;
    private final FaultProcess faults;
    private final SteadyStateDetector steady;
    private final EvidenceTable table;
    private final @Nullable CalibratedLoad calibrated;
    private final boolean routed;

    /** @param calibrated null if the load stays as it was planned */
    RecoveryPlanner(
            RunContext run,
            LoadWaitPolicy rules,
            FaultProcess faults,
            SteadyStateDetector steady,
            EvidenceTable table,
            @Nullable CalibratedLoad calibrated) {
        this.run = run;
        this.test = rules.test();
        this.rules = rules;
        this.faults = faults;
        this.steady = steady;
        this.table = table;
        this.calibrated = calibrated;
        this.routed = rules.isRouted();
        this.windows = new ClosingWindows(this, routed);
        this.baseline = new BaselineWait(
                () -> SampleLengths.baseline(loadRate()),
                hasSameLoad() && !test.safetyOnly()
                        ? SampleLengths.waitForBaseline(test.shape().timeLimit())
                        : 0,
                this::fixLoad);
    }

    private boolean fixLoad(long now) {
        if (calibrated != null) {
            calibrated.endWarmUp(now);
        }
        return !windows.sawError() && (calibrated == null || calibrated.keptItsLevel());
    }

    /** Whether the load is even, and not meant to be too much for the system. */
    private boolean hasSameLoad() {
        return test.shape().pacing().isConstant()
                && rules.toleratedErrors() < 1
                && !RequestBursts.isOn(test.options().all());
    }

    /** Mixes reads into a load of writes where that is allowed, so that both samples show them. */
    Generator withReads(Generator writes, OperationTimeout timeout) {
        if (!hasSameLoad() || !rules.readsUnderLoad()) {
            return writes;
        }
        return ServiceReadMixer.of(
                writes,
                new ServiceReadMixer.Setup(
                        test.clientShape().nodes(),
                        () -> lastHeal() != Long.MAX_VALUE || faults.isUpgrading(),
                        timeout::current));
    }

    /** The final restart begins only once the system serves again. */
    void holdBackFinalRestart(TimingDecisionLog decisions, OperationTimeout timeout) {
        faults.restartsOnlyIf((now, waited) -> decisions.decide(
                "final restart may begin",
                now,
                windows.isServed(now, waited.compareTo(timeout.current().plus(COUNT_GRACE)) < 0)));
    }

    private double loadRate() {
        return calibrated == null ? test.shape().pacing().first() : calibrated.rate();
    }

    @Override
    public double rate() {
        double least = test.shape().pacing().isConstant()
                ? 0
                : Math.min(RAMP_RATE_MIN, test.shape().pacing().peak());
        return Math.min(ClosingLoad.RATE_MAX, Math.max(least, loadRate()));
    }

    @Override
    public long lastHeal() {
        return faults.times().lastHealed();
    }

    @Override
    public RecoveryTerms terms(long closingFrom, long to) {
        long quarter = test.shape().timeLimit().toNanos() / 4;
        long baselineTo =
                faults.times().firstBegan().orElse(baseline.hasBegun() ? Math.min(steady.endedAt(), to) : quarter);
        long countsFrom = !hasSameLoad() ? closingFrom : test.safetyOnly() ? lastHeal() : 0;
        int clients = calibrated == null ? test.shape().clients() : calibrated.clients();
        return new RecoveryTerms(
                baseline.from(),
                baselineTo,
                countsFrom,
                to,
                routed,
                routed ? List.of() : faults.harmedNodes().stream().sorted().toList(),
                lengths(),
                new RecoveryTerms.Limits(
                        rules.toleratedErrors(),
                        rules.errorMargin(),
                        clients / Math.max(rate(), loadRate()),
                        hasSameLoad()),
                0);
    }

    /** A test that asks for no availability, or leaves that to the user's own load, gets only the requests that a sample needs. */
    private RecoveryTerms.Lengths lengths() {
        int nodes = routed ? 1 : test.clientShape().nodes();
        boolean probesPort = test.system() instanceof HasChecks declared && declared.lacksClient();
        Duration timeLimit = test.safetyOnly() || probesPort || !hasSameLoad()
                ? Duration.ZERO
                : test.shape().timeLimit();
        return SampleLengths.of(timeLimit, test.recoveryTime(), nodes, rate());
    }

    @Override
    public boolean canHaveControl() {
        return run.canHaveControl(rules);
    }

    @Override
    public OptionalLong endOfControl() {
        return run.controlFor == null ? OptionalLong.empty() : OptionalLong.of(run.controlFor.until());
    }

    @Override
    public boolean awaitsEndOfOutage() {
        return !table.awaitedAtEnd().isEmpty();
    }

    @Override
    public boolean hasOverdueOutage() {
        return table.isOverdue();
    }
}
