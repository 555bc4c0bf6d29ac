package dev.faultline.harness.objective.figure;

import dev.faultline.harness.store.AvailabilityFigures;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.OpenLoopFigures.Overload;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.Uptime;
import java.util.List;
import java.util.Locale;

/** Measures how many operations the system served, and for how much of the time. */
public final class AvailabilityMetrics {
    private AvailabilityMetrics() {}

    public static Measured refused(RunFigures run) {
        return count(run, run.metrics().replies().refused(), "were refused");
    }

    public static Measured indeterminate(RunFigures run) {
        return count(run, run.metrics().replies().indeterminate(), "have an unknown outcome");
    }

    public static Measured failedRequests(RunFigures run) {
        return run.each(fault -> {
            Long failed = fault.failedRequests();
            if (failed == null) {
                return Measured.gap(RunFigures.NOT_STORED);
            }
            if (failed == 0 && fault.inWindow().total() == 0) {
                return Measured.gap("no request was sent during " + run.name(fault));
            }
            String requests = String.format(Locale.ROOT, "%,d %s", failed, failed == 1 ? "request" : "requests");
            return Measured.of((double) failed, requests + " failed in " + run.name(fault));
        });
    }

    private static Measured count(RunFigures run, long count, String what) {
        return Measured.of(
                (double) count,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d operations %s",
                        count,
                        run.metrics().replies().total(),
                        what));
    }

    public static Measured availability(RunFigures run) {
        AvailabilityFigures figures = run.metrics().availability();
        return figures == null ? Measured.gap(RunFigures.NOT_STORED) : share(figures.run(), "");
    }

    public static Measured majorityAvailability(RunFigures run) {
        return run.each(fault -> Measured.all(fault.sides().stream()
                        .filter(FaultFigures.Side::majority)
                        .map(side -> side.readAvailability() == null
                                ? Measured.gap(RunFigures.NOT_STORED)
                                : share(
                                        side.uptime(),
                                        " by " + String.join(" ", side.nodes()) + " during " + run.name(fault)))
                        .toList()))
                .or("no partition left a majority on one side");
    }

    private static Measured share(Uptime uptime, String where) {
        Double percent = uptime.percent();
        return percent == null
                ? Measured.gap("no operation was served or refused" + where)
                : Measured.of(
                        percent,
                        "clients were served" + where + " for " + Unit.PERCENT.print(percent) + " of the time");
    }

    public static Measured successRate(RunFigures run) {
        long served = run.metrics().replies().served();
        long sent = run.metrics().replies().total();
        if (sent == 0) {
            return Measured.gap("no operation was sent");
        }
        double percent = 100.0 * (double) served / (double) sent;
        return Measured.of(
                percent,
                String.format(
                        Locale.ROOT,
                        "%s, %,d of %,d, operations were served",
                        Unit.PERCENT.print(percent),
                        served,
                        sent));
    }

    /** Only a lower bound if something other than the system limited it. */
    public static Measured throughput(RunFigures run) {
        RateFigures rate = run.metrics().rate();
        if (rate == null || rate.goodput() == null) {
            return Measured.gap(rate == null ? "the run had no load at a requested rate" : RunFigures.NOT_STORED);
        }
        String caveat = rate.goodputCaveat();
        String sentence =
                Unit.RATE.print(rate.goodput()) + " were answered in time" + (caveat == null ? "" : ", " + caveat);
        return new Measured(List.of(new Measured.Sample(rate.goodput(), caveat != null, sentence)), List.of());
    }

    public static Measured goodputRecovery(RunFigures run) {
        RateFigures rate = run.metrics().rate();
        return rate == null || rate.openLoop() == null
                ? Measured.gap("it needs --open-loop")
                : Measured.all(rate.overloads().stream()
                                .map(AvailabilityMetrics::goodputRecovery)
                                .toList())
                        .or("no burst or fault ended before the load did");
    }

    private static Measured goodputRecovery(Overload overload) {
        Long nanos = overload.recoveryNanos();
        boolean atLeast = !overload.outcome().equals(Overload.RECOVERED);
        return nanos == null
                ? Measured.gap(overload.sentence())
                : new Measured(List.of(new Measured.Sample((double) nanos, atLeast, overload.sentence())), List.of());
    }
}
