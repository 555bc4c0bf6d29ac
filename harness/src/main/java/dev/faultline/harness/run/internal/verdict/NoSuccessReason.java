package dev.faultline.harness.run.internal.verdict;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Explains from the operations' errors why none of them succeeded. */
final class NoSuccessReason {
    private NoSuccessReason() {}

    /** The most frequent error; empty if an operation succeeded or none has an error. */
    static Optional<String> reason(History history) {
        List<Operation> operations = history.operations();
        if (operations.stream().anyMatch(Operation::isOk)) {
            return Optional.empty();
        }
        Map<String, Long> errors = new TreeMap<>();
        operations.stream()
                .filter(operation -> operation.error() != null)
                .forEach(operation -> errors.merge(String.valueOf(operation.error()), 1L, Long::sum));
        return errors.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(top -> top.getValue() + " of " + operations.size() + " operations ended with: " + top.getKey());
    }
}
