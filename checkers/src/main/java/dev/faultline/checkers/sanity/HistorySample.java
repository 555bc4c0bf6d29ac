package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Functions;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Samples a history to detect its kind. Creating an object for each of a million operations would take longer than the
 * check.
 */
final class HistorySample {
    private static final int SIZE = 500;
    private static final int OF_EACH_FUNCTION = 20;

    private HistorySample() {}

    /** Returns the operations that did not fail or, for a long history, an even sample that covers every function. */
    static List<Operation> of(History history) {
        List<Operation> all = history.judged();
        if (all.size() <= SIZE) {
            return all;
        }
        List<Operation> sample = new ArrayList<>();
        Set<String> answered = new HashSet<>();
        for (long i = 0; i < SIZE; i++) {
            Operation operation = all.get((int) (i * (all.size() - 1) / (SIZE - 1)));
            sample.add(operation);
            if (operation.isOk()) {
                answered.add(operation.function());
            }
        }
        if (!answered.containsAll(Functions.judged(history))) {
            addOthers(history.columns(), answered, sample);
        }
        return sample;
    }

    /** Adds the first few successful and indeterminate operations of each function without a sampled success. */
    private static void addOthers(Operations all, Set<String> answered, List<Operation> sample) {
        int[] counts = new int[2 * all.functionTable().size()];
        for (int op = 0; op < all.size(); op++) {
            int function = all.functions()[op];
            if (counts[2 * function + (all.ok()[op] ? 1 : 0)]++ < OF_EACH_FUNCTION
                    && !answered.contains(all.functionTable().get(function))) {
                sample.add(all.operation(op));
            }
        }
    }
}
