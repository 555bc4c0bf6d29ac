package dev.faultline.harness.objective.figure;

import dev.faultline.harness.store.AvailabilityFigures;
import dev.faultline.harness.store.ElectionFigures;
import dev.faultline.harness.store.ElectionFigures.OfFault;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultFigures.Failover;
import dev.faultline.harness.store.FaultFigures.Recovered;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Measures how long the system took to notice faults and to recover from them. */
public final class RecoveryTimes {
    private static final String SILENT = "the nodes reported no failure-detector events";
    private static final Measured NOTHING = new Measured(List.of(), List.of());

    private RecoveryTimes() {}

    public static Measured recovery(RunFigures run) {
        return run.each(fault -> recovered(run, fault, fault.recovery()));
    }

    public static Measured rto(RunFigures run) {
        return run.each(fault -> recovered(run, fault, fault.rto()));
    }

    public static Measured afterHeal(RunFigures run) {
        return run.each(fault -> recovered(run, fault, fault.afterHeal()));
    }

    public static Measured detection(RunFigures run) {
        return run.each(fault -> fault.detection() == null ? NOTHING : took(run, fault, fault.detection()))
                .or("no fault had a visible effect");
    }

    public static Measured failover(RunFigures run) {
        return run.each(fault -> failover(run, fault)).or("no fault removed the leader");
    }

    private static Measured failover(RunFigures run, FaultFigures fault) {
        Failover failover = fault.failover();
        if (failover == null) {
            return Measured.gap("leadership was not observed in this run");
        }
        if (failover.hit() == null) {
            return NOTHING;
        }
        return failover.nanos() == null
                ? Measured.gap("no new leader was observed after " + run.name(fault))
                : took(run, fault, failover.nanos());
    }

    public static Measured suspicion(RunFigures run) {
        return election(run, OfFault::detection, "no node suspected the leader during ");
    }

    public static Measured election(RunFigures run) {
        return election(run, OfFault::election, "no node was elected after a suspicion during ");
    }

    private static Measured election(RunFigures run, Function<OfFault, @Nullable Long> metric, String gap) {
        ElectionFigures elections = run.metrics().elections();
        if (elections == null) {
            return Measured.gap(SILENT);
        }
        return run.each(fault -> {
                    OfFault election = elections.of(fault.fault());
                    if (election == null || election.hit() == null) {
                        return NOTHING;
                    }
                    Long nanos = metric.apply(election);
                    return nanos == null ? Measured.gap(gap + run.name(fault)) : took(run, fault, nanos);
                })
                .or("no fault removed the leader");
    }

    public static Measured falseSuspicions(RunFigures run) {
        ElectionFigures elections = run.metrics().elections();
        return elections == null
                ? Measured.gap(SILENT)
                : Measured.of(
                        (double) elections.falseSuspicions(),
                        String.format(
                                Locale.ROOT,
                                "%,d of %,d suspicions were false",
                                elections.falseSuspicions(),
                                elections.suspicions()));
    }

    public static Measured firstSuccess(RunFigures run) {
        return run.each(fault -> fault.firstSuccess() == null
                ? Measured.gap("no write was acknowledged after " + run.name(fault))
                : took(run, fault, fault.firstSuccess()));
    }

    public static Measured outage(RunFigures run) {
        AvailabilityFigures figures = run.metrics().availability();
        double before = figures == null ? 0 : (double) figures.outageBeforeFaults();
        Measured unprovoked = before == 0
                ? NOTHING
                : Measured.of(before, "an outage before the first fault lasted " + Unit.DURATION.print(before));
        return Measured.all(List.of(outageByFault(run), unprovoked));
    }

    private static Measured outageByFault(RunFigures run) {
        return run.each(fault -> fault.outageOpen()
                ? atLeast(run, fault, fault.outage(), "the load ended during the outage of " + run.name(fault))
                : took(run, fault, fault.outage()));
    }

    public static Measured convergence(RunFigures run) {
        Double seconds = run.metrics().recoverySeconds();
        return !run.hasFaults()
                ? Measured.gap("no fault was injected")
                : seconds == null
                        ? Measured.gap("the cluster did not recover")
                        : Measured.of(seconds * 1e9, "it took " + Unit.DURATION.print(seconds * 1e9));
    }

    public static Measured agreement(RunFigures run) {
        return run.each(fault -> Measured.all(run.metrics().partitions().stream()
                        .filter(cut -> fault.includes(cut.fault()))
                        .map(cut -> cut.copies() == null
                                ? Measured.gap(
                                        "the nodes did not report when their replicas agreed after " + run.name(fault))
                                : recovered(run, fault, cut.copies()))
                        .toList()))
                .or("no partition split the cluster into sides");
    }

    private static Measured took(RunFigures run, FaultFigures fault, long nanos) {
        return Measured.of((double) nanos, run.name(fault) + " took " + Unit.DURATION.print((double) nanos));
    }

    private static Measured recovered(RunFigures run, FaultFigures fault, Recovered recovered) {
        if (recovered.nanos() != null) {
            return took(run, fault, recovered.nanos());
        }
        String gap = "recovery from " + run.name(fault) + " was not seen";
        return recovered.atLeast() == 0 ? Measured.gap(gap) : atLeast(run, fault, recovered.atLeast(), gap);
    }

    private static Measured atLeast(RunFigures run, FaultFigures fault, long nanos, String gap) {
        String sentence = run.name(fault) + " took more than " + Unit.DURATION.print((double) nanos);
        return new Measured(List.of(new Measured.Sample((double) nanos, true, sentence)), List.of(gap));
    }
}
