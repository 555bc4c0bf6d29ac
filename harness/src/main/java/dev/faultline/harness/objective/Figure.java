package dev.faultline.harness.objective;

import dev.faultline.harness.objective.figure.Measured;
import dev.faultline.harness.objective.figure.RunFigures;
import dev.faultline.harness.objective.figure.Unit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/**
 * A metric that an objective can bound. If a run has one value per fault or per side, every value must be within the
 * bound.
 */
public enum Figure {
    RECOVERY("recovery", Unit.DURATION, "per fault: time until the last gap in service ends", RunFigures::recovery),
    RTO("rto", Unit.DURATION, "recovery, plus the outage while no majority was left", RunFigures::rto),
    AFTER_HEAL(
            "after-heal", Unit.DURATION, "per fault: time from the heal until all nodes serve", RunFigures::afterHeal),
    DETECTION("detection", Unit.DURATION, "per fault: time until its first visible effect", RunFigures::detection),
    FAILOVER("failover", Unit.DURATION, "per lost leader: time until another node leads", RunFigures::failover),
    SUSPICION("suspicion", Unit.DURATION, "per lost leader: time until a node suspects it", RunFigures::suspicion),
    ELECTION("election", Unit.DURATION, "per lost leader: time from suspicion to a new leader", RunFigures::election),
    FALSE_SUSPICIONS(
            "false-suspicions", Unit.COUNT, "how often a node suspected a reachable node", RunFigures::falseSuspicions),
    FIRST_SUCCESS(
            "first-success", Unit.DURATION, "per fault: time until a write is acknowledged", RunFigures::firstSuccess),
    OUTAGE("outage", Unit.DURATION, "longest time without an acknowledged write", RunFigures::outage),
    CONVERGENCE(
            "convergence", Unit.DURATION, "time from the last heal until the system recovers", RunFigures::convergence),
    LOST_WRITES("lost-writes", Unit.COUNT, "acknowledged writes that were lost", RunFigures::lostWrites),
    RPO("rpo", Unit.DURATION, "per fault: time from the first to the last lost write", RunFigures::lostSpan),
    REFUSED("refused", Unit.COUNT, "refused operations, not counting failed comparisons", RunFigures::refused),
    INDETERMINATE("indeterminate", Unit.COUNT, "operations of unknown outcome", RunFigures::indeterminate),
    AVAILABILITY(
            "availability", Unit.PERCENT, "share of time with answers within --slow-after", RunFigures::availability),
    MAJORITY_AVAILABILITY(
            "majority-availability",
            Unit.PERCENT,
            "availability on the majority side of each partition",
            RunFigures::majorityAvailability),
    P50("p50", Unit.DURATION, "median latency of successful operations", RunFigures::p50),
    P99("p99", Unit.DURATION, "99th percentile latency of successful operations", RunFigures::p99),
    P99_READS("p99-reads", Unit.DURATION, "p99 latency of successful reads", RunFigures::p99Reads),
    P99_MUTATIONS("p99-mutations", Unit.DURATION, "p99 latency of successful writes", RunFigures::p99Mutations),
    P99_INSIDE_FAULTS(
            "p99-inside-faults",
            Unit.DURATION,
            "p99 latency of successful operations during faults",
            RunFigures::p99InsideFaults),
    P99_OUTSIDE_FAULTS(
            "p99-outside-faults",
            Unit.DURATION,
            "p99 latency of successful operations outside faults",
            RunFigures::p99OutsideFaults),
    AGREEMENT(
            "agreement",
            Unit.DURATION,
            "per partition: time from the heal until replicas agree",
            RunFigures::agreement),
    SUCCESS_RATE(
            "success-rate", Unit.PERCENT, "share of the operations sent that were answered", RunFigures::successRate),
    P50_ALL("p50-all", Unit.DURATION, "median latency of all operations, weighted by time", RunFigures::p50All),
    P99_ALL("p99-all", Unit.DURATION, "p99 latency of all operations, weighted by time", RunFigures::p99All),
    THROUGHPUT("throughput", Unit.RATE, "operations a second answered within --slow-after", RunFigures::throughput),
    GOODPUT_RECOVERY(
            "goodput-recovery",
            Unit.DURATION,
            "per burst or fault: time until goodput is back",
            RunFigures::goodputRecovery),
    TIME_IN_DOUBT(
            "time-in-doubt", Unit.DURATION, "longest time that a transaction was in doubt", RunFigures::timeInDoubt),
    TIME_BLOCKED(
            "time-blocked", Unit.DURATION, "longest time that a transaction waited for locks", RunFigures::timeBlocked),
    BACKUP_RPO("backup-rpo", Unit.DURATION, "time span of the writes that the backup lacks", RunFigures::backupRpo),
    BACKUP_LAG("backup-lag", Unit.DURATION, "how far the backup's source was behind", RunFigures::backupLag),
    RESTORE_TIME("restore-time", Unit.DURATION, "time until clients read the restored backup", RunFigures::restoreTime);

    private final String word;
    private final Unit unit;
    private final String meaning;
    /** Only references to methods, which hold nothing that could change. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<RunFigures, Measured> measure;

    Figure(String word, Unit unit, String meaning, Function<RunFigures, Measured> measure) {
        this.word = word;
        this.unit = unit;
        this.meaning = meaning;
        this.measure = measure;
    }

    /** Its name in objectives. */
    public String word() {
        return word;
    }

    /** A one-line description. */
    public String meaning() {
        return meaning;
    }

    public Unit unit() {
        return unit;
    }

    Measured of(RunFigures run) {
        return measure.apply(run);
    }

    /** The run's worst value, marked as a lower bound if a part of the run was not measured. */
    public Optional<Measured.Sample> worst(RunFigures run) {
        Measured measured = of(run);
        double sign = unit == Unit.PERCENT || unit == Unit.RATE ? -1 : 1;
        return measured.samples().stream()
                .max(Comparator.comparingDouble(sample -> sign * sample.value()))
                .map(worst -> new Measured.Sample(
                        worst.value(), worst.atLeast() || !measured.gaps().isEmpty(), worst.told()));
    }

    /** The metric with this {@link #word}. */
    public static Optional<Figure> named(String word) {
        return Arrays.stream(values())
                .filter(figure -> figure.word.equals(word))
                .findFirst();
    }
}
