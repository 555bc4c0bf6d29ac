package dev.faultline.harness.report.violation;

import dev.faultline.checkers.finding.Evidence;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.picture.FaultTrace;
import dev.faultline.checkers.picture.PictureOperation;
import dev.faultline.checkers.picture.PictureSelector;
import dev.faultline.checkers.picture.ViolationContext;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.ReportInput;
import dev.faultline.harness.report.stored.ViolatingCalls;
import dev.faultline.harness.search.record.SearchRecord;
import dev.faultline.harness.store.CheckResultRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.VerdictRecord.Cited;
import dev.faultline.harness.store.VerdictRecord.Violation;
import dev.faultline.harness.store.view.Symptoms;
import dev.faultline.harness.verdict.record.EvidenceFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the operations that a run's first violation affected. For a wrong value, that is its write rather than the read that shows it. */
final class AffectedOperations {
    /** Shorter numbers are usually counts. */
    private static final Pattern VALUE = Pattern.compile("(?<![\\d.])\\d{3,}+(?!\\.\\d)");

    private AffectedOperations() {}

    static FaultTrace trace(ReportInput run, ViolationContext scene) {
        if (SearchRecord.hasUntimedFaults(new RunFolder(Path.of(run.path())))) {
            return FaultTrace.NONE; // Such a search blames a fault only after it has repeated it.
        }
        List<Violation> violations = run.verdict().violations();
        if (violations.isEmpty()) {
            return ofCheck(run, scene);
        }
        List<Long> culprits =
                ViolatingCalls.calls(run).stream().map(run.calls()::index).toList();
        List<Cited> cited = violations.get(0).cited();
        if (cited.isEmpty()) {
            Map<Long, Long> rightAt = previousSuccesses(run, Set.copyOf(culprits));
            return FaultTrace.of(scene, culprits, PictureOperation::to, op -> rightAt.getOrDefault(op.id(), op.from()));
        }
        List<Evidence> evidence = run.optionalFile(EvidenceFile::in, EvidenceFile.class)
                .map(EvidenceFile::evidence)
                .orElse(List.of());
        if (!evidence.isEmpty() && evidence.get(0) instanceof Evidence.Cycle cycle) {
            // The transactions of a cycle count as one incident, which happens in the last of them.
            Stream<Long> last = PictureSelector.affected(scene, cycle).max(Long::compare).stream();
            return FaultTrace.of(
                    scene, Stream.concat(last, cycle.alike().stream()).toList(), PictureOperation::to);
        }
        List<Long> writes = evidence.stream()
                .limit(1)
                .flatMap(one -> PictureSelector.affected(scene, one))
                .toList();
        // A witness may cite the evidence for only the first of many lost writes.
        long seen = cited.stream().anyMatch(Cited::lost)
                ? run.end()
                : cited.stream()
                        .mapToLong(one -> end(run, one.invocation()))
                        .max()
                        .orElseThrow();
        return FaultTrace.of(scene, writes.isEmpty() ? culprits : writes, op -> Math.max(seen, op.to()));
    }

    /** For each of these invocations, when the previous successful operation on its key began. */
    private static Map<Long, Long> previousSuccesses(ReportInput run, Set<Long> invocations) {
        Map<@Nullable Object, Long> byKey = new HashMap<>();
        Map<Long, Long> previous = new HashMap<>();
        for (int i = 0; i < run.calls().size(); i++) {
            Call call = run.calls().at(i);
            Long earlier = call.outcome() == Outcome.OK ? byKey.put(call.key(), call.invokedAt()) : null;
            if (earlier != null && invocations.contains(call.index())) {
                previous.put(call.index(), earlier);
            }
        }
        return previous;
    }

    private static long end(ReportInput run, long invocation) {
        Call call = run.calls().invokedAtIndex(invocation);
        return call == null || call.completedAt() == Call.NEVER ? run.end() : call.completedAt();
    }

    /** The writes of the values that the first false check printed, where exactly one operation wrote such a value. */
    private static FaultTrace ofCheck(ReportInput run, ViolationContext scene) {
        String symptom = Symptoms.of(run.verdict()).stream().findFirst().orElse("");
        CheckResultRecord result = run.observed().checks().stream()
                .filter(one -> FailedCheckPicture.isFalse(one)
                        && symptom.equals(Symptoms.ofCause(CheckResultRecord.FINDING, one.name())))
                .reduce((earlier, later) -> later)
                .orElse(null);
        if (result == null) {
            return FaultTrace.NONE;
        }
        long seen = Objects.requireNonNullElse(result.to(), run.end());
        Set<String> printed =
                VALUE.matcher(result.output()).results().map(MatchResult::group).collect(Collectors.toSet());
        Map<String, List<Call>> writes = IntStream.range(0, run.calls().size())
                .mapToObj(run.calls()::at)
                .filter(call -> !call.reads() && call.invokedAt() <= seen && printed.contains(call.value()))
                .collect(Collectors.groupingBy(Call::value));
        return FaultTrace.of(
                scene,
                writes.values().stream()
                        .filter(same -> same.size() == 1)
                        .map(same -> same.get(0).index())
                        .toList(),
                op -> seen);
    }
}
