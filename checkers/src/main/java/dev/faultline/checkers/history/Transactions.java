package dev.faultline.checkers.history;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The steps of transactions over lists, {@code [[:append x 1] [:r x [1]]]}, or over registers, {@code [[:w x 1] [:r x
 * 1]]}, stored in columns for checkers that process millions of them. Transactions are numbered in the order of their
 * invocations, steps consecutively across all transactions, and keys in the order of their first use. Elements, lists
 * and values are encoded as ints, which are equal exactly if the originals are.
 */
public final class Transactions {
    /** A step that appends to a list. */
    public static final int APPEND = 0;

    /** A step that writes a register. */
    public static final int WRITE = APPEND;

    /** A read whose result is known. */
    public static final int READ = 1;

    /** A read whose result is unknown, because its transaction is not known to have committed. */
    public static final int ASKED = 2;

    /** The value of a register that was never written. */
    public static final int NOTHING = ValueInterner.NIL;

    private static final int NO_STEP = 3;

    /** The functions of transactions. Many tests name a transaction after its steps if they are all of one kind. */
    private static final Set<String> FUNCTIONS = Set.of("txn", "", "read", "write", "append", "r", "w");

    private final History history;
    private final boolean lists;
    private final ValueInterner values;
    private final int[] invocations;
    private final Outcome[] outcomes;
    private final int[] firsts;
    private final byte[] kinds;
    private final int[] keys;
    private final int[] operands;
    private final DenseValueIds keyNumbers = new DenseValueIds();
    private final int[] keyCodes;
    private final int[] writes;
    private final int initial;

    /** The codes of the few functions that steps have, each followed by its kind. */
    private int[] functions = {};

    private Transactions(History history, boolean lists, boolean withSteps, @Nullable Object initialValue) {
        this.history = history;
        this.lists = lists;
        this.values = history.values();
        this.invocations = history.invocations();
        this.outcomes = new Outcome[invocations.length];
        this.firsts = new int[invocations.length + 1];
        boolean[] known = new boolean[history.functions().size()];
        for (int function = 0; function < known.length; function++) {
            known[function] = FUNCTIONS.contains(history.functions().get(function));
        }
        int[] codes = new int[invocations.length];
        for (int transaction = 0; transaction < codes.length; transaction++) {
            codes[transaction] = measure(transaction, withSteps);
        }
        int steps = firsts[codes.length];
        this.kinds = new byte[steps];
        this.keys = new int[steps];
        this.operands = new int[steps];
        for (int transaction = 0; withSteps && transaction < codes.length; transaction++) {
            if (!known[history.rows().function(invocations[transaction])]) {
                throw new MalformedOperation(operation(transaction) + ": expected txn");
            }
            add(transaction, codes[transaction]);
        }
        this.keyCodes = keyNumbers.codes();
        this.writes = new int[keyCodes.length];
        for (int step = 0; step < steps; step++) {
            writes[keys[step]] += kinds[step] == APPEND ? 1 : 0;
        }
        this.initial = initialValue == null ? NOTHING : codeOfRead(initialValue);
    }

    /** The code of a value if some read returned it, and otherwise -1, which is not a valid code. */
    private int codeOfRead(Object value) {
        for (int step = 0; step < steps(); step++) {
            if (kind(step) == READ && value.equals(values.value(thing(step)))) {
                return thing(step);
            }
        }
        return -1;
    }

    /**
     * Returns the list transactions of a history, including failed ones.
     *
     * @throws MalformedOperation when an operation is no such transaction
     */
    public static Transactions of(History history) {
        return new Transactions(history, true, true, null);
    }

    /** Returns only the outcomes and the order of a history's operations, for a checker that parses the steps itself. */
    public static Transactions withoutSteps(History history) {
        return new Transactions(history, false, false, null);
    }

    /**
     * Returns the register transactions of a history, including failed ones.
     *
     * @throws MalformedOperation when an operation is no such transaction
     */
    public static Transactions ofRegisters(History history) {
        return ofRegisters(history, null);
    }

    /**
     * Like {@link #ofRegisters(History)}, for registers that begin with this value, or with nil if it is null.
     *
     * @throws MalformedOperation when an operation is no such transaction
     */
    public static Transactions ofRegisters(History history, @Nullable Object initial) {
        return new Transactions(history, false, true, Edn.normal(initial));
    }

    /** What a read of a register returns before the first write: {@link #NOTHING} unless a value was given. */
    public int initial() {
        return initial;
    }

    /** Notes the outcome of a transaction and where its steps end, and returns the code of the steps. */
    private int measure(int transaction, boolean withSteps) {
        int invocation = invocations[transaction];
        Outcome outcome = history.outcome(invocation);
        outcomes[transaction] = outcome;
        int code = outcome == Outcome.OK
                ? history.result(invocation)
                : history.rows().value(invocation);
        firsts[transaction + 1] =
                firsts[transaction] + (withSteps && ValueInterner.isVector(code) ? values.length(code) : 0);
        return code;
    }

    private void add(int transaction, int code) {
        if (!ValueInterner.isVector(code)) {
            throw malformed(transaction);
        }
        int length = values.length(code);
        for (int i = 0; i < length; i++) {
            int step = values.element(code, i);
            if (!ValueInterner.isVector(step)
                    || values.length(step) != 3
                    || values.element(step, 1) == ValueInterner.NIL) {
                throw malformed(transaction);
            }
            int kind = function(values.element(step, 0));
            int operand = values.element(step, 2);
            if (kind == NO_STEP || (kind == APPEND && operand == ValueInterner.NIL)) {
                throw malformed(transaction);
            }
            if (kind == READ && outcome(transaction) != Outcome.OK) {
                kind = ASKED;
            } else if (kind == READ && lists && !isList(operand)) {
                throw malformed(transaction);
            }
            kinds[firsts[transaction] + i] = (byte) kind;
            keys[firsts[transaction] + i] = keyNumbers.of(values.element(step, 1));
            operands[firsts[transaction] + i] = operand;
        }
    }

    /** Returns the kind of step for a function, which is a keyword or, in JSON, a string. */
    private int function(int code) {
        for (int i = 0; i < functions.length; i += 2) {
            if (functions[i] == code) {
                return functions[i + 1];
            }
        }
        Object name = values.value(code);
        int kind = switch (name instanceof Keyword word ? word.name() : String.valueOf(name)) {
            case "append" -> lists ? APPEND : NO_STEP;
            case "w", "write" -> lists ? NO_STEP : WRITE;
            case "r", "read" -> READ;
            default -> NO_STEP;
        };
        functions = Arrays.copyOf(functions, functions.length + 2);
        functions[functions.length - 2] = code;
        functions[functions.length - 1] = kind;
        return kind;
    }

    /** A list that was never appended to reads as nil. */
    private boolean isList(int operand) {
        if (operand == ValueInterner.NIL) {
            return true;
        }
        return ValueInterner.isVector(operand) && !values.contains(operand, ValueInterner.NIL);
    }

    private MalformedOperation malformed(int transaction) {
        return new MalformedOperation(operation(transaction) + ": expected a transaction such as "
                + (lists ? "[[:append x 1] [:r x [1]]]" : "[[:w x 1] [:r x 1]]"));
    }

    /** The number of transactions. */
    public int size() {
        return invocations.length;
    }

    /** The number of steps. */
    public int steps() {
        return kinds.length;
    }

    /** The number of keys. */
    public int keys() {
        return keyCodes.length;
    }

    /** The number of steps that append or write to a key, including those of failed transactions. */
    public int writes(int key) {
        return writes[key];
    }

    /** The number of a transaction's first step. For the argument {@link #size}, it is the number of all steps. */
    public int first(int transaction) {
        return firsts[transaction];
    }

    /** The kind of a step: {@link #APPEND}, {@link #WRITE}, {@link #READ} or {@link #ASKED}. */
    public int kind(int step) {
        return kinds[step];
    }

    /** The number of the key that a step reads or changes. */
    public int key(int step) {
        return keys[step];
    }

    /** The element that is appended, the list that was read, or a register's value. */
    public int thing(int step) {
        return operands[step];
    }

    /** The length of a list that was read. */
    public int length(int list) {
        return list == ValueInterner.NIL ? 0 : values.length(list);
    }

    /** An element of a list that was read, from 0. */
    public int element(int list, int position) {
        return values.element(list, position);
    }

    /** Whether one list is a prefix of the other, longer one. */
    public boolean isBeginning(int list, int longer) {
        return list == ValueInterner.NIL || list == longer || values.isBeginning(list, longer);
    }

    /** The outcome of a transaction. */
    public Outcome outcome(int transaction) {
        return outcomes[transaction];
    }

    /** The rank of its invocation. */
    public int invoked(int transaction) {
        return invocations[transaction];
    }

    /** The rank of its completion; {@link Operation#NEVER} for one of unknown outcome. */
    public int completed(int transaction) {
        return outcomes[transaction] == Outcome.INFO
                ? Operation.NEVER
                : history.rows().partner(invocations[transaction]);
    }

    /**
     * Whether a transaction had ended before another began. A process runs its transactions in the order of their
     * invocations, also where they overlap because a coarse clock gave them one time.
     */
    public boolean precedes(int first, int second, boolean inOneProcess) {
        return outcomes[first] == Outcome.OK
                && first < second
                && ((!inOneProcess && completed(first) < invocations[second]) || process(first) == process(second));
    }

    /** The number of its process. */
    public int process(int transaction) {
        return history.rows().process(invocations[transaction]);
    }

    /** The transaction as an operation, for display. */
    public Operation operation(int transaction) {
        return history.operation(invocations[transaction]);
    }

    /** A key by its number, as EDN. */
    public String shownKey(int key) {
        return shown(keyCodes[key]);
    }

    /** An element, a list or a register's value, as EDN. */
    public String shown(int operand) {
        if (operand == ValueInterner.NIL) {
            return lists ? "[]" : "nil";
        }
        return Edn.print(Objects.requireNonNull(values.value(operand)));
    }
}
