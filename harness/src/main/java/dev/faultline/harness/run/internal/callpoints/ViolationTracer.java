package dev.faultline.harness.run.internal.callpoints;

import dev.faultline.harness.run.internal.callpoints.DataProblem.Kind;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.store.internal.CallPointsRecord.Suspect;
import dev.faultline.harness.store.internal.CallPointsRecord.Violation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Traces wrong data back to trials. A trial is guilty only if it was the run's only trap, or if it has done the same harm again. */
record ViolationTracer(
        SearchRequest request, TrialLog log, TrialClients clients, DataInspector inspector, TrialPerformer performer) {
    /** The violation that the latest inspection has found. */
    Violation atEndOfTrials() {
        DataProblem first = inspector.problems().get(0);
        List<CallTrial> suspects = log.suspects(ranksOf(first.kind()), inspector.rightAt());
        Optional<Suspect> guilty = sole(suspects);
        for (int i = 0; request.keepsStack() && guilty.isEmpty() && i < suspects.size(); i++) {
            guilty = repeat(suspects.get(i), first.kind());
        }
        Duration waited = guilty.isPresent() ? request.recoveryTime().multipliedBy(2) : request.workTimeout();
        return violation(first, first.kind() == Kind.MAY_BE_LATE ? waited : Duration.ZERO, suspects, guilty);
    }

    /** The final operations may show what no inspection could, such as a message that a drained queue lacks. */
    Optional<Violation> afterFinalOperations() {
        return inspector.violationIn(inspector.history()).map(problem -> {
            List<CallTrial> suspects = log.suspects(ranks(problem).toList(), inspector.rightAt());
            return violation(problem, Duration.ZERO, suspects, sole(suspects));
        });
    }

    private static Violation violation(
            DataProblem problem, Duration waited, List<CallTrial> suspects, Optional<Suspect> guilty) {
        return new Violation(
                Secrets.mask(problem.sentence()),
                !waited.isZero(),
                waited.toMillis() / 1000.0,
                suspects.stream().map(CallTrial::suspect).toList(),
                guilty.orElse(null),
                List.of());
    }

    private Optional<Suspect> sole(List<CallTrial> suspects) {
        return suspects.stream()
                .map(CallTrial::suspect)
                .filter(suspect -> !request.named().isEmpty() && log.hasOnly(suspect))
                .findFirst();
    }

    /** The earlier damage remains, so only a problem with the new operation's data counts. */
    private Optional<Suspect> repeat(CallTrial suspect, Kind kind) {
        CallTrial again = new CallTrial(suspect.operation, suspect.traps, suspect.rival, suspect.recoveryTime);
        BooleanSupplier unharmed = () -> ranksOf(kind).stream().noneMatch(rank -> rank >= again.firstRank);
        if (!performer.perform(again, () -> {})) {
            return Optional.empty();
        }
        clients.discardReads();
        inspector.poll(
                request.recoveryTime().multipliedBy(2),
                () -> kind == Kind.WRONG
                        ? !unharmed.getAsBoolean()
                        : unharmed.getAsBoolean()
                                && inspector.problems().stream().noneMatch(each -> each.kind() == Kind.UNANSWERED));
        performer.operations().beginTrace();
        return unharmed.getAsBoolean() ? Optional.empty() : Optional.of(again.suspect());
    }

    private List<Integer> ranksOf(Kind kind) {
        return inspector.problems().stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(this::ranks)
                .toList();
    }

    /** The values come first, because a witness may cite the read that exposed them, which belongs to a later trial. */
    private Stream<Integer> ranks(DataProblem problem) {
        List<Integer> ofValues = clients.ranksOfValuesIn(problem.sentence());
        return (ofValues.isEmpty() ? problem.ranks() : ofValues).stream();
    }
}
