package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * A columnar view of operations for algorithms that work on arrays. Operations are numbered in invocation order.
 * Functions, values and processes are interned, so equal ones have equal numbers. Functions and values are numbered
 * from 0 in order of first occurrence.
 *
 * <p>The view is immutable. It returns its arrays without copying, and callers must not change them.
 */
public final class Operations {
    private final Columns columns;
    private final List<String> functionTable;
    private final ValueTable valueTable;
    private final List<Operation> originals;
    private final @Nullable History history;

    /**
     * One array for each property, by operation.
     *
     * @param arguments numbers in a {@link ValueTable}, as results are
     */
    record Columns(
            int[] invoked,
            int[] completed,
            int[] processes,
            int[] functions,
            int[] arguments,
            int[] results,
            boolean[] ok,
            boolean[] failed) {
        Columns(int size) {
            this(
                    new int[size],
                    new int[size],
                    new int[size],
                    new int[size],
                    new int[size],
                    new int[size],
                    new boolean[size],
                    new boolean[size]);
        }

        int size() {
            return invoked.length;
        }
    }

    Operations(
            Columns columns,
            List<String> functionTable,
            ValueTable valueTable,
            List<Operation> originals,
            @Nullable History history) {
        this.columns = columns;
        this.functionTable = functionTable;
        this.valueTable = valueTable;
        this.originals = originals;
        this.history = history;
    }

    /** Converts operations to columns. A list from {@link History#judged} needs no object per operation. */
    public static Operations of(List<Operation> operations) {
        if (operations instanceof NonFailedOperations checked) {
            return checked.columns();
        }
        Columns columns = new Columns(operations.size());
        ValueInterner values = new ValueInterner();
        DenseValueIds valueNumbers = new DenseValueIds();
        Numbering<String> functionNumbers = new Numbering<>();
        Numbering<ProcessId> processNumbers = new Numbering<>();
        for (int op = 0; op < columns.size(); op++) {
            Operation operation = operations.get(op);
            columns.invoked[op] = operation.invokedRank();
            columns.completed[op] = operation.completedRank();
            columns.processes[op] = processNumbers.of(operation.process());
            columns.functions[op] = functionNumbers.of(operation.function());
            columns.arguments[op] = valueNumbers.of(values.of(Edn.normal(operation.argument())));
            columns.results[op] = valueNumbers.of(values.of(Edn.normal(operation.result())));
            columns.ok[op] = operation.isOk();
            columns.failed[op] = operation.outcome() == Outcome.FAIL;
        }
        List<Operation> originals = List.copyOf(operations);
        return new Operations(
                columns, functionNumbers.items, new ValueTable(values, valueNumbers.codes()), originals, null);
    }

    public int size() {
        return columns.size();
    }

    /** By operation: the rank of its invocation. */
    public int[] invoked() {
        return columns.invoked;
    }

    /** By operation: the rank of its completion, {@link Operation#NEVER} for one that crashed. */
    public int[] completed() {
        return columns.completed;
    }

    /** By operation: its process's number. The numbering may have gaps. */
    public int[] processes() {
        return columns.processes;
    }

    /** By operation: its function's number. */
    public int[] functions() {
        return columns.functions;
    }

    /** By operation: the number of the value it was invoked with. */
    public int[] arguments() {
        return columns.arguments;
    }

    /** By operation: the number of the value it completed with; nil's when there is no completion. */
    public int[] results() {
        return columns.results;
    }

    /** By operation: whether it is known to have taken effect. Otherwise its outcome is unknown or it failed. */
    public boolean[] ok() {
        return columns.ok;
    }

    /** By operation: whether it failed. All entries are false unless the columns include failed operations. */
    public boolean[] failed() {
        return columns.failed;
    }

    /** The functions by number. */
    public List<String> functionTable() {
        return functionTable;
    }

    /** The values by number. */
    public List<@Nullable Object> valueTable() {
        return valueTable;
    }

    /** Returns a view that numbers values and their parts without decoding them. */
    public ValueParts valueParts() {
        return new ValueParts(valueTable);
    }

    /** The operations themselves, by number. */
    public List<Operation> all() {
        return originals;
    }

    /** The operation of that number, for display. */
    public Operation operation(int number) {
        return originals.get(number);
    }

    /**
     * Partitions operations whose values are {@code [key v]} by key, and replaces each value by {@code v}. Keys are in
     * the order of their first invocations.
     *
     * @throws MalformedOperation if a value has no key, an invocation and its completion have different keys, or a
     *     value looks like a transaction, which may span several keys
     */
    public Map<@Nullable Object, Operations> byValueTuple() {
        return KeyPartitioner.byValueTuple(this);
    }

    /**
     * Partitions the operations by the extra key {@code :name} of their events.
     *
     * @throws MalformedOperation if an operation has no key, or its invocation and completion have different keys
     * @throws IllegalStateException if these operations do not come from a history
     */
    public Map<@Nullable Object, Operations> byExtra(String name) {
        if (history == null) {
            throw new IllegalStateException("operations given by hand have no extra keys");
        }
        return KeyPartitioner.byExtra(this, history, Keyword.of(name));
    }

    Columns arrays() {
        return columns;
    }

    ValueTable values() {
        return valueTable;
    }

    /** Values by number, decoded on demand. */
    static final class ValueTable extends AbstractList<@Nullable Object> implements RandomAccess {
        private final ValueInterner values;
        private final int[] codes;

        ValueTable(ValueInterner values, int[] codes) {
            this.values = values;
            this.codes = codes;
        }

        @Override
        public @Nullable Object get(int number) {
            return values.value(codes[number]);
        }

        @Override
        public int size() {
            return codes.length;
        }

        ValueInterner values() {
            return values;
        }

        int code(int number) {
            return codes[number];
        }
    }

    private static final class Numbering<T> {
        private final Object2IntOpenHashMap<T> numbers = new Object2IntOpenHashMap<>();
        private final List<T> items = new ArrayList<>();

        int of(T item) {
            numbers.defaultReturnValue(items.size());
            int number = numbers.getInt(item);
            if (number == items.size()) {
                numbers.put(item, number);
                items.add(item);
            }
            return number;
        }
    }
}
