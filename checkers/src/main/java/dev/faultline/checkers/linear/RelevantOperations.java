package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.model.Model;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Selects the operations to check: successful and crashed ones, and the failures that the model observes. */
final class RelevantOperations {
    private RelevantOperations() {}

    static List<Operation> judged(History history, Model<?> model) {
        if (!model.observesFailures()) {
            return history.judged();
        }
        List<Operation> checked = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (operation.outcome() != Outcome.FAIL) {
                checked.add(operation);
            } else {
                model.observed(operation).ifPresent(checked::add);
            }
        }
        return Collections.unmodifiableList(checked);
    }
}
