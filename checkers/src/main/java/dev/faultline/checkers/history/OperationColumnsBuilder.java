package dev.faultline.checkers.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/** Builds operation columns from event columns. */
final class OperationColumnsBuilder {
    private final History history;
    private final EventColumns events;
    private final DenseValueIds values = new DenseValueIds();
    private final List<String> functions = new ArrayList<>();
    private final int[] functionNumbers;

    private OperationColumnsBuilder(History history) {
        this.history = history;
        this.events = history.rows();
        this.functionNumbers = new int[history.functions().size()];
        Arrays.fill(functionNumbers, -1);
    }

    static Operations of(History history, boolean withFailed) {
        int[] kept = withFailed ? history.invocations() : withoutFailed(history);
        return new OperationColumnsBuilder(history).operations(kept, new LazyList(history, kept));
    }

    /** Builds the columns for the given invocation ranks. The list must hold the same operations. */
    static Operations of(History history, int[] invocations, List<Operation> operations) {
        return new OperationColumnsBuilder(history).operations(invocations, operations);
    }

    private Operations operations(int[] kept, List<Operation> originals) {
        Operations.Columns columns = new Operations.Columns(kept.length);
        for (int op = 0; op < kept.length; op++) {
            int invocation = kept[op];
            int completion = events.partner(invocation);
            Outcome outcome = history.outcome(invocation);
            columns.invoked()[op] = invocation;
            columns.completed()[op] = outcome == Outcome.INFO ? Operation.NEVER : completion;
            columns.processes()[op] = events.process(invocation);
            columns.functions()[op] = function(events.function(invocation));
            columns.arguments()[op] = values.of(events.value(invocation));
            columns.results()[op] = values.of(completion < 0 ? ValueInterner.NIL : history.result(invocation));
            columns.ok()[op] = outcome == Outcome.OK;
            columns.failed()[op] = outcome == Outcome.FAIL;
        }
        return new Operations(
                columns,
                List.copyOf(functions),
                new Operations.ValueTable(history.values(), values.codes()),
                originals,
                history);
    }

    /** Ranks of the invocations whose operations did not fail. */
    static int[] withoutFailed(History history) {
        int[] invocations = history.invocations();
        int[] kept = new int[invocations.length];
        int count = 0;
        for (int invocation : invocations) {
            if (history.outcome(invocation) != Outcome.FAIL) {
                kept[count++] = invocation;
            }
        }
        return Arrays.copyOf(kept, count);
    }

    private int function(int ofHistory) {
        if (functionNumbers[ofHistory] < 0) {
            functionNumbers[ofHistory] = functions.size();
            functions.add(history.functions().get(ofHistory));
        }
        return functionNumbers[ofHistory];
    }

    /** A list that creates its operations on demand. */
    private static final class LazyList extends AbstractList<Operation> implements RandomAccess {
        private final History history;
        private final int[] invocations;

        LazyList(History history, int[] invocations) {
            this.history = history;
            this.invocations = invocations;
        }

        @Override
        public Operation get(int number) {
            return history.operation(invocations[number]);
        }

        @Override
        public int size() {
            return invocations.length;
        }
    }
}
