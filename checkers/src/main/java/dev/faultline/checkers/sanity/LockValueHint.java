package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Models;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects lock calls whose value is the owner or the lock's name, although the model ignores values and treats the
 * process as the owner.
 */
final class LockValueHint {
    private LockValueHint() {}

    private static boolean isOwnedByValue(Model<?> lock) {
        return Models.names().stream()
                .flatMap(name -> Models.ownedByValue(name).stream())
                .anyMatch(lock::equals);
    }

    static Optional<Hint> hint(SuspectVerdict suspect) {
        if (!suspect.isInvalid()
                || !suspect.model().functions().contains("acquire")
                || isOwnedByValue(suspect.model())
                || !suspect.keyBy().equals(KeyBy.NONE)) {
            return Optional.empty();
        }
        List<Object> values = suspect.history().judged().stream()
                .map(Operation::argument)
                .flatMap(Stream::ofNullable)
                .distinct()
                .toList();
        return values.size() < 2
                ? Optional.empty()
                : Optional.of(new Hint(
                        "values such as " + Edn.print(values.get(0)) + " and " + Edn.print(values.get(1))
                                + " are ignored, and the process counts as the owner",
                        "give --option owner=value if they are the owners; if they are lock names, record them"
                                + " in a separate field",
                        "record owners as :process, and lock names in a separate field"));
    }
}
