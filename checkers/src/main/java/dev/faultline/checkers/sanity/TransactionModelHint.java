package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Functions;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Detects list-append transactions that were checked with another model, and the reverse. */
final class TransactionModelHint {
    private TransactionModelHint() {}

    static Optional<Hint> hint(SuspectVerdict suspect) {
        return suspect.verdict() instanceof Unknown
                        && has(HistorySample.of(suspect.history()), TransactionStep::appends)
                ? Optional.of(new Hint(
                        "the history has transactions that append to lists",
                        "--model list-append checks these",
                        "ListAppendChecker checks these"))
                : Optional.empty();
    }

    /** Returns the hint for a history that was checked as list-append transactions. */
    static Optional<Hint> hint(History history, Verdict verdict) {
        if (!(verdict instanceof Unknown)) {
            return Optional.empty();
        }
        List<Operation> operations = HistorySample.of(history);
        if (has(operations, TransactionStep::appends)) {
            return Optional.empty();
        }
        Set<String> used = Functions.judged(history);
        return !used.equals(Set.of("txn")) || has(operations, TransactionStep::writes)
                ? UnsupportedFunctionHint.fitting(used)
                : Optional.empty();
    }

    private static boolean has(List<Operation> operations, Predicate<TransactionStep> kind) {
        return operations.stream().flatMap(TransactionStep::of).anyMatch(kind);
    }
}
