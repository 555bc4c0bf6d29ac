package dev.faultline.checkers.session;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Register;
import it.unimi.dsi.fastutil.longs.Long2IntOpenHashMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes of registers in columns, in the order of their invocations. Values are numbered so that the same value has another
 * number under another key.
 */
final class ReadWriteColumns {
    private static final Set<String> TRANSACTIONS = Set.of("txn", "");

    enum Kind {
        WRITE,
        /** A write of unknown outcome. */
        CRASHED_WRITE,
        /** A write that never took effect. */
        FAILED_WRITE,
        /** A successful read that observed a value. */
        READ,
        /** A read that gives no information. */
        NOTHING
    }

    final Kind[] kinds;
    final int[] processes;
    final int[] keys;
    final int[] values;

    /** By step: the index of its operation in the history. */
    final int[] operations;

    /** By value: whether it is the initial value of its register. */
    final boolean[] initial;

    final History history;

    /** The first transaction of several steps that did not fail; null when there is none. */
    final @Nullable Operation several;

    private final IntFunction<String> keyNames;
    private final IntFunction<String> valueNames;

    private ReadWriteColumns(
            History history,
            Columns columns,
            boolean[] initial,
            @Nullable Operation several,
            IntFunction<String> keyNames,
            IntFunction<String> valueNames) {
        this.history = history;
        this.kinds = columns.kinds;
        this.processes = columns.processes;
        this.keys = columns.keys;
        this.values = columns.values;
        this.operations = columns.operations;
        this.initial = initial;
        this.several = several;
        this.keyNames = keyNames;
        this.valueNames = valueNames;
    }

    private record Columns(Kind[] kinds, int[] processes, int[] keys, int[] values, int[] operations) {
        Columns(int size) {
            this(new Kind[size], new int[size], new int[size], new int[size], new int[size]);
        }

        void set(int step, Kind kind, int process, int key, int value, int operation) {
            kinds[step] = kind;
            processes[step] = process;
            keys[step] = key;
            values[step] = value;
            operations[step] = operation;
        }
    }

    /**
     * Extracts the steps of a history.
     *
     * @param each the initial state of every register, and the meaning of a read of nil
     * @throws MalformedOperation if an operation is not a read, a write or a transaction of those, or has no key
     */
    static ReadWriteColumns of(History history, KeyBy keyBy, Register each) {
        Operations whole = history.columnsWithFailed();
        return isOfTransactions(whole, keyBy) ? ofTransactions(history, each) : ofCalls(history, whole, keyBy, each);
    }

    static boolean isOfTransactions(Operations operations, KeyBy keyBy) {
        return keyBy.equals(KeyBy.NONE)
                && operations.size() > 0
                && TRANSACTIONS.containsAll(operations.functionTable());
    }

    private static ReadWriteColumns ofCalls(History history, Operations whole, KeyBy keyBy, Register each) {
        Map<@Nullable Object, Operations> parts = keyBy.equals(KeyBy.NONE)
                ? Collections.singletonMap(null, whole)
                : keyBy.equals(KeyBy.VALUE_TUPLE)
                        ? whole.byValueTuple()
                        : whole.byExtra(keyBy.name().substring(1));
        int[] numberAt = new int[history.size()];
        for (int number = 0; number < whole.size(); number++) {
            numberAt[whole.invoked()[number]] = number;
        }
        Columns columns = new Columns(whole.size());
        List<@Nullable Object> keys = new ArrayList<>(parts.keySet());
        List<List<@Nullable Object>> tables = new ArrayList<>();
        int[] offsets = new int[keys.size() + 1];
        boolean[] initial = new boolean[0];
        Object beginning = Edn.normal(each.value());
        for (Operations part : parts.values()) {
            int key = tables.size();
            List<@Nullable Object> table = part.valueTable();
            tables.add(table);
            offsets[key + 1] = offsets[key] + table.size();
            if (initial.length < offsets[key + 1]) {
                initial = Arrays.copyOf(initial, Math.max(offsets[key + 1], 2 * initial.length));
            }
            boolean[] blank = new boolean[table.size()];
            for (int value = 0; value < blank.length; value++) {
                Object decoded = table.get(value);
                blank[value] = decoded == null && !each.nilIsValue();
                initial[offsets[key] + value] = !blank[value] && Objects.equals(decoded, beginning);
            }
            add(part, key, offsets[key], blank, numberAt, columns);
        }
        return new ReadWriteColumns(
                history,
                columns,
                initial,
                null,
                key -> keyBy.equals(KeyBy.NONE) ? "" : Edn.print(keys.get(key)),
                step -> Edn.print(
                        tables.get(columns.keys[step]).get(columns.values[step] - offsets[columns.keys[step]])));
    }

    private static void add(Operations part, int key, int offset, boolean[] blank, int[] numberAt, Columns columns) {
        int read = part.functionTable().indexOf("read");
        int write = part.functionTable().indexOf("write");
        for (int op = 0; op < part.size(); op++) {
            boolean ok = part.ok()[op];
            int function = part.functions()[op];
            int value = ok ? part.results()[op] : part.arguments()[op];
            if (function != read && function != write) {
                throw new MalformedOperation(part.operation(op) + ": expected read or write");
            }
            Kind kind = function == write
                    ? write(ok ? Outcome.OK : part.failed()[op] ? Outcome.FAIL : Outcome.INFO)
                    : ok && !blank[value] ? Kind.READ : Kind.NOTHING;
            int number = numberAt[part.invoked()[op]];
            columns.set(number, kind, part.processes()[op], key, offset + value, number);
        }
    }

    private static Kind write(Outcome outcome) {
        return switch (outcome) {
            case OK -> Kind.WRITE;
            case INFO -> Kind.CRASHED_WRITE;
            case FAIL -> Kind.FAILED_WRITE;
        };
    }

    private static ReadWriteColumns ofTransactions(History history, Register each) {
        Transactions transactions = Transactions.ofRegisters(history);
        Columns columns = new Columns(transactions.steps());
        Long2IntOpenHashMap numbers = new Long2IntOpenHashMap();
        boolean[] initial = new boolean[transactions.steps()];
        String beginning = each.value() == null ? "" : Edn.print(each.value());
        Operation several = null;
        for (int transaction = 0; transaction < transactions.size(); transaction++) {
            int end = transactions.first(transaction + 1);
            Outcome outcome = transactions.outcome(transaction);
            if (several == null && outcome != Outcome.FAIL && end - transactions.first(transaction) > 1) {
                several = transactions.operation(transaction);
            }
            for (int step = transactions.first(transaction); step < end; step++) {
                int decoded = transactions.thing(step);
                long keyAndValue = (long) transactions.key(step) << 32 | (decoded & 0xffffffffL);
                int size = numbers.size();
                int value = numbers.computeIfAbsent(keyAndValue, unseen -> size);
                boolean blank = decoded == Transactions.NOTHING && !each.nilIsValue();
                if (value == size) {
                    initial[value] = beginning.isEmpty()
                            ? decoded == Transactions.NOTHING && !blank
                            : transactions.shown(decoded).equals(beginning);
                }
                Kind kind = transactions.kind(step) == Transactions.WRITE
                        ? write(outcome)
                        : transactions.kind(step) == Transactions.READ && !blank ? Kind.READ : Kind.NOTHING;
                columns.set(step, kind, transactions.process(transaction), transactions.key(step), value, transaction);
            }
        }
        return new ReadWriteColumns(
                history,
                columns,
                initial,
                several,
                transactions::shownKey,
                step -> transactions.shown(transactions.thing(step)));
    }

    int size() {
        return kinds.length;
    }

    /** The operation that the step belongs to. */
    Operation operation(int step) {
        return history.operations().get(operations[step]);
    }

    /** {@code x = 5}, or only {@code 5} where there is one register. */
    String shown(int step) {
        String key = keyNames.apply(keys[step]);
        return key.isEmpty() ? valueNames.apply(step) : key + " = " + valueNames.apply(step);
    }
}
