package dev.faultline.harness.objective.figure;

import dev.faultline.harness.store.AvailabilityFigures;
import dev.faultline.harness.store.BackupFigures;
import dev.faultline.harness.store.ElectionFigures;
import dev.faultline.harness.store.ElectionFigures.OfFault;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultFigures.Failover;
import dev.faultline.harness.store.FaultFigures.Loss;
import dev.faultline.harness.store.FaultFigures.Recovered;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.OpenLoopFigures.Overload;
import dev.faultline.harness.store.RateFigures;
import dev.faultline.harness.store.ShardFigures;
import dev.faultline.harness.store.Uptime;
import dev.faultline.harness.store.internal.Episode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The figures of one run, as objectives ask for them. */
public final class RunFigures {
    private static final String SILENT = "the nodes reported no failure-detector events";
    private static final String NOT_STORED = "an older version measured this run; analyze it again";
    private static final Measured NOTHING = new Measured(List.of(), List.of());

    private final MetricsRecord metrics;
    private final Map<String, Episode> episodes = new HashMap<>();

    public RunFigures(MetricsRecord metrics, List<Window> faults) {
        this.metrics = metrics;
        Episode.of(faults).forEach(episode -> episodes.put(episode.name(), episode));
    }

    public Measured recovery() {
        return each(fault -> recovered(fault, fault.recovery()));
    }

    public Measured rto() {
        return each(fault -> recovered(fault, fault.rto()));
    }

    public Measured afterHeal() {
        return each(fault -> recovered(fault, fault.afterHeal()));
    }

    public Measured detection() {
        return each(fault -> fault.detection() == null ? NOTHING : took(fault, fault.detection()))
                .or("no fault had a visible effect");
    }

    public Measured failover() {
        return each(this::failover).or("no fault removed the leader");
    }

    private Measured failover(FaultFigures fault) {
        Failover failover = fault.failover();
        if (failover == null) {
            return Measured.gap("leadership was not observed in this run");
        }
        if (failover.hit() == null) {
            return NOTHING;
        }
        return failover.nanos() == null
                ? Measured.gap("no new leader was observed after " + name(fault))
                : took(fault, failover.nanos());
    }

    public Measured suspicion() {
        return election(OfFault::detection, "no node suspected the leader during ");
    }

    public Measured election() {
        return election(OfFault::election, "no node was elected after a suspicion during ");
    }

    private Measured election(Function<OfFault, @Nullable Long> figure, String gap) {
        ElectionFigures elections = metrics.elections();
        if (elections == null) {
            return Measured.gap(SILENT);
        }
        return each(fault -> {
                    OfFault election = elections.of(fault.fault());
                    if (election == null || election.hit() == null) {
                        return NOTHING;
                    }
                    Long nanos = figure.apply(election);
                    return nanos == null ? Measured.gap(gap + name(fault)) : took(fault, nanos);
                })
                .or("no fault removed the leader");
    }

    public Measured falseSuspicions() {
        ElectionFigures elections = metrics.elections();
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

    public Measured firstSuccess() {
        return each(fault -> fault.firstSuccess() == null
                ? Measured.gap("no write was acknowledged after " + name(fault))
                : took(fault, fault.firstSuccess()));
    }

    public Measured outage() {
        AvailabilityFigures run = metrics.availability();
        double before = run == null ? 0 : (double) run.outageBeforeFaults();
        Measured unprovoked = before == 0
                ? NOTHING
                : Measured.of(before, "an outage before the first fault lasted " + Unit.DURATION.print(before));
        return Measured.all(List.of(outageByFault(), unprovoked));
    }

    private Measured outageByFault() {
        return each(fault -> fault.outageOpen()
                ? atLeast(fault, fault.outage(), "the load ended during the outage of " + name(fault))
                : took(fault, fault.outage()));
    }

    public Measured convergence() {
        Double seconds = metrics.recoverySeconds();
        return episodes.isEmpty()
                ? Measured.gap("no fault was injected")
                : seconds == null
                        ? Measured.gap("the cluster did not recover")
                        : Measured.of(seconds * 1e9, "it took " + Unit.DURATION.print(seconds * 1e9));
    }

    public Measured agreement() {
        return each(fault -> Measured.all(metrics.partitions().stream()
                        .filter(cut -> fault.includes(cut.fault()))
                        .map(cut -> cut.copies() == null
                                ? Measured.gap(
                                        "the nodes did not report when their replicas agreed after " + name(fault))
                                : recovered(fault, cut.copies()))
                        .toList()))
                .or("no partition split the cluster into sides");
    }

    /** A sum: what is certainly lost under some faults may be too much already, whatever is not known of the others. */
    public Measured lostWrites() {
        if (metrics.recovery().isEmpty()) {
            return Measured.gap("no fault was injected");
        }
        long lost = 0;
        long of = 0;
        List<String> gaps = new ArrayList<>();
        for (FaultFigures fault : metrics.recovery()) {
            Loss loss = fault.loss();
            lost += loss == null ? 0 : loss.lost();
            of += loss == null ? 0 : loss.of();
            if (loss == null || !loss.exact()) {
                gaps.add("the history does not show whether every write before the heal of " + name(fault)
                        + " survived");
            }
        }
        String told = String.format(
                Locale.ROOT,
                "%s%,d of %,d acknowledged writes were lost%s",
                gaps.isEmpty() ? "" : "at least ",
                lost,
                of,
                where());
        return new Measured(List.of(new Measured.Sample((double) lost, !gaps.isEmpty(), told)), gaps);
    }

    /** Under which fault most were lost; empty when none were. */
    private String where() {
        return metrics.recovery().stream()
                .filter(fault -> fault.loss() != null && fault.loss().lost() > 0)
                .max(Comparator.comparingLong(
                        fault -> Objects.requireNonNull(fault.loss()).lost()))
                .map(fault -> String.format(
                        Locale.ROOT,
                        ", %,d of them attributed to %s",
                        Objects.requireNonNull(fault.loss()).lost(),
                        name(fault)))
                .orElse("");
    }

    /** From the first to the last; one that has no loss to show may have one that nobody could see. */
    public Measured lostSpan() {
        return each(fault -> {
            Loss loss = fault.loss();
            if (loss == null) {
                return Measured.gap(
                        "the history does not show whether any write before the heal of " + name(fault) + " survived");
            }
            String told = name(fault) + " lost " + String.format(Locale.ROOT, "%,d", loss.lost())
                    + " acknowledged writes made within " + (loss.exact() ? "" : "at least ")
                    + Unit.DURATION.print((double) loss.span());
            return new Measured(
                    List.of(new Measured.Sample((double) loss.span(), !loss.exact(), told)),
                    loss.exact() ? List.of() : List.of("more writes may have been lost during " + name(fault)));
        });
    }

    public Measured backupRpo() {
        return backup(
                "the backup lacks the writes of the last ",
                backup -> Optional.ofNullable(backup.loss()).map(BackupFigures.Loss::rpo));
    }

    public Measured backupLag() {
        return backup(
                "the backup's source lagged by ",
                backup -> Optional.ofNullable(backup.loss()).map(BackupFigures.Loss::lag));
    }

    public Measured restoreTime() {
        return backup("the restore took ", backup -> Optional.ofNullable(backup.restoreTime()));
    }

    private Measured backup(String told, Function<BackupFigures, Optional<Long>> figure) {
        BackupFigures backup = metrics.backup();
        return backup == null
                ? Measured.gap("no backup was taken (--backup-at)")
                : figure.apply(backup)
                        .map(nanos -> Measured.of((double) nanos, told + Unit.DURATION.print((double) nanos)))
                        .orElse(Measured.gap("no consistent backup was restored"));
    }

    public Measured timeInDoubt() {
        return longestWait("was in doubt", ShardFigures::inDoubt);
    }

    public Measured timeBlocked() {
        return longestWait("waited for locks", ShardFigures::blocked);
    }

    private Measured longestWait(String what, Function<ShardFigures, ShardFigures.Waits> kind) {
        ShardFigures shards = metrics.shards();
        if (shards == null) {
            return Measured.gap("no node reported its waiting transactions");
        }
        ShardFigures.Waits waits = kind.apply(shards);
        double nanos = (double) waits.longest();
        String told = "the longest that a transaction " + what + " was " + Unit.DURATION.print(nanos)
                + (waits.unfinished() > 0 ? ", and " + waits.unfinished() + " still waited at the end" : "");
        Long possible = waits.longestPossible();
        if (possible == null) {
            return new Measured(
                    List.of(new Measured.Sample(nanos, true, told + ", but a node did not answer at the end")),
                    List.of());
        }
        if (possible > waits.longest()) {
            told += ", or up to " + Unit.DURATION.print((double) possible) + " while a node did not answer";
        }
        return new Measured(
                List.of(new Measured.Sample(nanos, waits.unfinished() > 0, told, (double) possible)), List.of());
    }

    public Measured refused() {
        return count(metrics.replies().refused(), "were refused");
    }

    public Measured indeterminate() {
        return count(metrics.replies().indeterminate(), "have an unknown outcome");
    }

    private Measured count(long count, String what) {
        return Measured.of(
                (double) count,
                String.format(
                        Locale.ROOT,
                        "%,d of %,d operations %s",
                        count,
                        metrics.replies().total(),
                        what));
    }

    public Measured availability() {
        AvailabilityFigures figures = metrics.availability();
        return figures == null ? Measured.gap(NOT_STORED) : share(figures.run(), "");
    }

    public Measured majorityAvailability() {
        return each(fault -> Measured.all(fault.sides().stream()
                        .filter(FaultFigures.Side::majority)
                        .map(side -> side.readAvailability() == null
                                ? Measured.gap(NOT_STORED)
                                : share(
                                        side.uptime(),
                                        " by " + String.join(" ", side.nodes()) + " during " + name(fault)))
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

    public Measured successRate() {
        long served = metrics.replies().served();
        long sent = metrics.replies().total();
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
    public Measured throughput() {
        RateFigures rate = metrics.rate();
        if (rate == null || rate.goodput() == null) {
            return Measured.gap(rate == null ? "the run had no load at a requested rate" : NOT_STORED);
        }
        String caveat = rate.goodputCaveat();
        String told =
                Unit.RATE.print(rate.goodput()) + " were answered in time" + (caveat == null ? "" : ", " + caveat);
        return new Measured(List.of(new Measured.Sample(rate.goodput(), caveat != null, told)), List.of());
    }

    public Measured goodputRecovery() {
        RateFigures rate = metrics.rate();
        return rate == null || rate.openLoop() == null
                ? Measured.gap("it needs --open-loop")
                : Measured.all(rate.overloads().stream()
                                .map(RunFigures::goodputRecovery)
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

    public Measured p50All() {
        return latencyOfAll(MetricsRecord.ALL, "p50.0");
    }

    public Measured p99All() {
        return latencyOfAll(MetricsRecord.ALL, "p99.0");
    }

    public Measured p99AllInsideFaults() {
        return latencyOfAll(MetricsRecord.INSIDE_FAULTS, "p99.0");
    }

    private Measured latencyOfAll(String part, String percentile) {
        AvailabilityFigures figures = metrics.availability();
        return figures == null
                ? Measured.gap(NOT_STORED)
                : latency(figures.latencyMillis().get(part), percentile, " of all operations", "no operation was sent");
    }

    public Measured p50() {
        return latency(MetricsRecord.ALL, "p50.0", "operation", "");
    }

    public Measured p99() {
        return latency(MetricsRecord.ALL, "p99.0", "operation", "");
    }

    public Measured p99Reads() {
        return latency(MetricsRecord.READS, "p99.0", "read", "");
    }

    public Measured p99Mutations() {
        return latency(MetricsRecord.MUTATIONS, "p99.0", "mutation", "");
    }

    public Measured p99InsideFaults() {
        return latency(MetricsRecord.INSIDE_FAULTS, "p99.0", "operation", " inside faults");
    }

    public Measured p99OutsideFaults() {
        return latency(MetricsRecord.OUTSIDE_FAULTS, "p99.0", "operation", " outside faults");
    }

    private Measured latency(String part, String percentile, String what, String when) {
        return latency(
                metrics.latencyMillis().get(part),
                percentile,
                " of successful " + what + "s" + when,
                "no " + what + " succeeded" + when);
    }

    private static Measured latency(@Nullable Map<String, Double> row, String percentile, String where, String gap) {
        Double millis = row == null ? null : row.get(percentile);
        return millis == null
                ? Measured.gap(gap)
                : Measured.of(
                        millis * 1e6,
                        percentile.replace(".0", "") + where + " is " + Unit.DURATION.print(millis * 1e6));
    }

    /** Of every proved fault; one that is not proved is a gap. */
    private Measured each(Function<FaultFigures, Measured> figure) {
        if (metrics.recovery().isEmpty()) {
            return Measured.gap("no fault was injected");
        }
        return Measured.all(metrics.recovery().stream()
                .map(fault -> proved(fault) ? figure.apply(fault) : Measured.gap(name(fault) + " is not proved"))
                .toList());
    }

    private boolean proved(FaultFigures fault) {
        Episode episode = episodes.get(fault.fault());
        return episode != null && episode.proved();
    }

    private Measured took(FaultFigures fault, long nanos) {
        return Measured.of((double) nanos, name(fault) + " took " + Unit.DURATION.print((double) nanos));
    }

    private Measured recovered(FaultFigures fault, Recovered recovered) {
        if (recovered.nanos() != null) {
            return took(fault, recovered.nanos());
        }
        String gap = "recovery from " + name(fault) + " was not seen";
        return recovered.atLeast() == 0 ? Measured.gap(gap) : atLeast(fault, recovered.atLeast(), gap);
    }

    private Measured atLeast(FaultFigures fault, long nanos, String gap) {
        String told = name(fault) + " took more than " + Unit.DURATION.print((double) nanos);
        return new Measured(List.of(new Measured.Sample((double) nanos, true, told)), List.of(gap));
    }

    /** {@code F3 (kill n2)}. */
    private String name(FaultFigures fault) {
        Episode episode = episodes.get(fault.fault());
        return episode == null ? fault.fault() : episode.title();
    }
}
