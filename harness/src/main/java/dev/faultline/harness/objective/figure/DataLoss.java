package dev.faultline.harness.objective.figure;

import dev.faultline.harness.store.BackupFigures;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultFigures.Loss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Measures the writes that faults or a restored backup lost, and the time that the restore took. */
public final class DataLoss {
    private DataLoss() {}

    /** The sum over all faults. It is a lower bound if the loss under some fault is unknown. */
    public static Measured lostWrites(RunFigures run) {
        if (run.metrics().recovery().isEmpty()) {
            return Measured.gap("no fault was injected");
        }
        long lost = 0;
        long of = 0;
        List<String> gaps = new ArrayList<>();
        for (FaultFigures fault : run.metrics().recovery()) {
            Loss loss = fault.loss();
            lost += loss == null ? 0 : loss.lost();
            of += loss == null ? 0 : loss.of();
            if (loss == null || !loss.exact()) {
                gaps.add("the history does not show whether every write before the heal of " + run.name(fault)
                        + " survived");
            }
        }
        String sentence = String.format(
                Locale.ROOT,
                "%s%,d of %,d acknowledged writes were lost%s",
                gaps.isEmpty() ? "" : "at least ",
                lost,
                of,
                where(run));
        return new Measured(List.of(new Measured.Sample((double) lost, !gaps.isEmpty(), sentence)), gaps);
    }

    /** Names the fault that lost the most writes. It is empty if none were lost. */
    private static String where(RunFigures run) {
        return run.metrics().recovery().stream()
                .filter(fault -> fault.loss() != null && fault.loss().lost() > 0)
                .max(Comparator.comparingLong(
                        fault -> Objects.requireNonNull(fault.loss()).lost()))
                .map(fault -> String.format(
                        Locale.ROOT,
                        ", %,d of them attributed to %s",
                        Objects.requireNonNull(fault.loss()).lost(),
                        run.name(fault)))
                .orElse("");
    }

    /** The time from the first to the last lost write of each fault. An unknown loss is a gap. */
    public static Measured lostSpan(RunFigures run) {
        return run.each(fault -> {
            Loss loss = fault.loss();
            if (loss == null) {
                return Measured.gap("the history does not show whether any write before the heal of " + run.name(fault)
                        + " survived");
            }
            String sentence = run.name(fault) + " lost " + String.format(Locale.ROOT, "%,d", loss.lost())
                    + " acknowledged writes made within " + (loss.exact() ? "" : "at least ")
                    + Unit.DURATION.print((double) loss.span());
            return new Measured(
                    List.of(new Measured.Sample((double) loss.span(), !loss.exact(), sentence)),
                    loss.exact() ? List.of() : List.of("more writes may have been lost during " + run.name(fault)));
        });
    }

    public static Measured backupRpo(RunFigures run) {
        return backup(
                run,
                "the backup lacks the writes of the last ",
                backup -> Optional.ofNullable(backup.loss()).map(BackupFigures.Loss::rpo));
    }

    public static Measured backupLag(RunFigures run) {
        return backup(
                run,
                "the backup's source lagged by ",
                backup -> Optional.ofNullable(backup.loss()).map(BackupFigures.Loss::lag));
    }

    public static Measured restoreTime(RunFigures run) {
        return backup(run, "the restore took ", backup -> Optional.ofNullable(backup.restoreTime()));
    }

    private static Measured backup(RunFigures run, String sentence, Function<BackupFigures, Optional<Long>> metric) {
        BackupFigures backup = run.metrics().backup();
        return backup == null
                ? Measured.gap("no backup was taken (--backup-at)")
                : metric.apply(backup)
                        .map(nanos -> Measured.of((double) nanos, sentence + Unit.DURATION.print((double) nanos)))
                        .orElse(Measured.gap("no consistent backup was restored"));
    }
}
