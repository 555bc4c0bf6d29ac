package dev.faultline.compare;

import dev.faultline.checkers.eventual.LogAnomaly;
import dev.faultline.harness.objective.figure.RunFigures;
import dev.faultline.harness.store.FaultFigures;
import dev.faultline.harness.store.FaultFigures.Loss;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.FaultsRecord.Window;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.MetricsRecord;
import dev.faultline.harness.store.ProcessEffect;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.harness.store.internal.Episode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is compared of one run.
 *
 * @param verdict {@code valid}, {@code invalid}, {@code unknown}, or {@link #CRASHED} when the harness gave none
 * @param report null when there is none
 * @param checked what the workload's checker found; null when the run's figures do not count
 */
record ComparedRun(
        long seed,
        String verdict,
        String sentence,
        @Nullable Path report,
        MetricsRecord metrics,
        List<Window> faults,
        @Nullable Found checked) {
    static final String CRASHED = "crashed";

    static ComparedRun read(long seed, RunFolder folder) {
        VerdictRecord verdict = Json.read(folder.verdict(), VerdictRecord.class);
        return new ComparedRun(
                seed,
                verdict.verdict(),
                verdict.sentence(),
                Files.exists(folder.report()) ? folder.report() : null,
                Json.read(folder.metrics(), MetricsRecord.class),
                Files.exists(folder.faults())
                        ? Json.read(folder.faults(), FaultsRecord.class).faults()
                        : List.of(),
                verdict.findings().get(0));
    }

    static ComparedRun crashed(long seed, String why) {
        return new ComparedRun(seed, CRASHED, why, null, MetricsRecord.none(), List.of(), null);
    }

    /** A violation stays one. But a run that was spared faults which the others had has not passed, and its figures are not theirs. */
    ComparedRun interrupted() {
        return new ComparedRun(
                seed,
                verdict.equals("valid") ? "unknown" : verdict,
                "interrupted, so its metrics are not counted; the result so far: " + sentence,
                report,
                MetricsRecord.none(),
                List.of(),
                null);
    }

    boolean counts() {
        return checked != null;
    }

    RunFigures figures() {
        return new RunFigures(metrics, faults);
    }

    /** With no other figures than those of its episodes that have a fault of this kind. */
    ComparedRun under(String kind) {
        List<Window> some = Episode.of(faults).stream()
                .map(Episode::faults)
                .filter(episode ->
                        episode.stream().anyMatch(fault -> fault.kind().equals(kind)))
                .flatMap(List::stream)
                .toList();
        List<FaultFigures> theirs = Episode.of(some).stream()
                .flatMap(episode -> Stream.ofNullable(metrics.of(episode.name())))
                .toList();
        MetricsRecord part =
                new MetricsRecord(Map.of(), Map.of(), MetricsRecord.none().replies(), theirs, null, List.of(), null);
        return new ComparedRun(seed, verdict, sentence, report, part, some, checked);
    }

    /** Whether that fault killed one of these nodes: what they then serve says nothing of the side of a cut that they are on. */
    boolean killed(String fault, List<String> nodes) {
        return faults.stream()
                .anyMatch(window -> window.name().equals(fault)
                        && window.traits().processEffect() == ProcessEffect.KILLED
                        && !Collections.disjoint(window.targets(), nodes));
    }

    /** What the reads of the workload {@code bank} showed. */
    record Totals(long reads, long wrong, boolean endsWrong) {}

    /** Empty for other workloads, and if the checker could not decide. */
    Optional<Totals> totals() {
        if (checked == null
                || !checked.checker().equals("bank")
                || checked.verdict().equals("unknown")) {
            return Optional.empty();
        }
        Map<String, Object> details = checked.details();
        return details.get("reads") instanceof Number reads && details.get("wrong reads") instanceof Number wrong
                ? Optional.of(new Totals(
                        reads.longValue(), wrong.longValue(), details.containsKey("excess of the last read")))
                : Optional.empty();
    }

    /** What was lost under each fault, or in all of a run that had none; an empty one where nobody can tell. */
    Stream<Optional<Loss>> losses() {
        return metrics.recovery().stream().anyMatch(fault -> fault.loss() != null)
                ? metrics.recovery().stream().map(fault -> Optional.ofNullable(fault.loss()))
                : Stream.of(counted());
    }

    /** By the checker's own count, which says nothing where it could not judge. */
    private Optional<Loss> counted() {
        if (checked == null || checked.verdict().equals("unknown")) {
            return Optional.empty();
        }
        Map<String, Object> details = checked.details();
        Object count = details.get(details.containsKey("lost") ? "lost" : LogAnomaly.LOST_WRITE.word());
        if (!(count instanceof Number lost) || !(details.get("acknowledged") instanceof Number acknowledged)) {
            return Optional.empty();
        }
        boolean exact = details.entrySet().stream()
                .filter(detail ->
                        detail.getKey().equals("unseen") || detail.getKey().startsWith("perhaps "))
                .noneMatch(detail -> detail.getValue() instanceof Number untold && untold.longValue() > 0);
        return Optional.of(new Loss(lost.longValue(), acknowledged.longValue(), exact, 0));
    }
}
