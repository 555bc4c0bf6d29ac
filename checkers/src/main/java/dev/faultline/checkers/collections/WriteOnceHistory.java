package dev.faultline.checkers.collections;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operations;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a history in which each key is written once, by its own transaction {@code [[:w k v]]}, and other transactions
 * read several keys, {@code [[:r k v] [:r l nil]]}. A read then observes only whether each key was written. Keys are
 * numbered in order of first occurrence, and reads in invocation order.
 */
final class WriteOnceHistory {
    static final int NONE = -1;
    private static final Set<String> FUNCTIONS = Set.of("read", "write", "txn", "");

    final Operations operations;
    private final ElementInterner keys = new ElementInterner();

    /** By key: the operation that wrote it, and the value. */
    private final IntArrayList writers = new IntArrayList();

    private final List<@Nullable Object> written = new ArrayList<>();

    private final IntArrayList reads = new IntArrayList();

    /** By read: where its keys begin. */
    private final IntArrayList begins = new IntArrayList();

    /** The distinct, sorted keys of each read, encoded as {@code 2 * key}, plus 1 if the read saw the write. */
    private final IntArrayList found = new IntArrayList();

    private @Nullable String whyUnknown;

    /** A step of a transaction. */
    private record Step(
            boolean writes, Object key, @Nullable Object value) {}

    private WriteOnceHistory(Operations operations) {
        this.operations = operations;
        for (int op = 0; op < operations.size(); op++) {
            if (!FUNCTIONS.contains(operations.functionTable().get(operations.functions()[op]))) {
                throw malformed(op);
            }
            write(op);
        }
        for (int op = 0; op < operations.size(); op++) {
            if (operations.ok()[op]) {
                read(op);
            }
        }
        begins.add(found.size());
    }

    /**
     * Parses a history.
     *
     * @throws MalformedOperation if an operation is neither a single write nor read-only, or a key is written twice
     */
    static WriteOnceHistory of(History history) {
        return new WriteOnceHistory(history.columns());
    }

    /** The steps of a value. Nil has none. */
    private List<Step> steps(int op, int value) {
        Object all = operations.valueTable().get(value);
        if (all == null) {
            return List.of();
        }
        if (!(all instanceof List<?> list)) {
            throw malformed(op);
        }
        List<Step> steps = new ArrayList<>(list.size());
        for (Object step : list) {
            if (!(step instanceof List<?> parts) || parts.size() != 3 || parts.get(1) == null) {
                throw malformed(op);
            }
            Object name = parts.get(0);
            boolean writes = switch (name instanceof Keyword word ? word.name() : String.valueOf(name)) {
                case "w", "write" -> true;
                case "r", "read" -> false;
                default -> throw malformed(op);
            };
            steps.add(new Step(writes, parts.get(1), parts.get(2)));
        }
        return steps;
    }

    private MalformedOperation malformed(int op) {
        return new MalformedOperation(
                operations.operation(op) + ": expected one write [[:w x 1]], or reads [[:r x 1] [:r y nil]]");
    }

    private int number(Object key) {
        int number = keys.add(key);
        if (number == writers.size()) {
            writers.add(NONE);
            written.add(null);
        }
        return number;
    }

    private void write(int op) {
        List<Step> steps = steps(op, operations.arguments()[op]);
        for (Step step : steps) {
            if (!step.writes()) {
                continue;
            }
            if (steps.size() > 1 || step.value() == null) {
                throw malformed(op);
            }
            int key = number(step.key());
            if (writers.getInt(key) != NONE) {
                throw new MalformedOperation(operations.operation(op) + ": expected each key to be written once, but "
                        + operations.operation(writers.getInt(key)) + " writes it too");
            }
            writers.set(key, op);
            written.set(key, step.value());
        }
    }

    private void read(int op) {
        IntArrayList answers = new IntArrayList();
        for (Step step : steps(op, operations.results()[op])) {
            if (step.writes()) {
                continue;
            }
            int key = number(step.key());
            if (step.value() == null) {
                answers.add(2 * key);
            } else if (isWritten(op, key, step.value())) {
                answers.add(2 * key + 1);
            } else if (whyUnknown == null) {
                whyUnknown = operations.operation(op) + ": expected nil or a value that was written, not "
                        + Edn.print(step.value());
            }
        }
        if (answers.isEmpty()) {
            return;
        }
        answers.sort(null);
        reads.add(op);
        begins.add(found.size());
        int before = NONE;
        for (int answer : answers) {
            if (before >> 1 != answer >> 1) {
                found.add(answer);
            } else if (before != answer) {
                throw new MalformedOperation(
                        operations.operation(op) + ": expected two reads of the same key to return the same value");
            }
            before = answer;
        }
    }

    private boolean isWritten(int op, int key, Object value) {
        int writer = writers.getInt(key);
        return writer != NONE
                && value.equals(written.get(key))
                && operations.invoked()[writer] < operations.completed()[op];
    }

    /** An answer that no write explains, which is left out; null when there is none. */
    @Nullable
    String whyUnknown() {
        return whyUnknown;
    }

    int keys() {
        return writers.size();
    }

    /** A key as EDN. */
    String shownKey(int key) {
        return Edn.print(keys.element(key));
    }

    /** The operation that wrote a key, or {@link #NONE}. */
    int writer(int key) {
        return writers.getInt(key);
    }

    int reads() {
        return reads.size();
    }

    /** The operation number of a read. */
    int operation(int read) {
        return reads.getInt(read);
    }

    /** Where the keys of a read begin; those of the read before end there. */
    int begin(int read) {
        return begins.getInt(read);
    }

    /** A key of a read. */
    int key(int place) {
        return found.getInt(place) >> 1;
    }

    /** Whether that read saw that key written. */
    boolean isSeen(int place) {
        return (found.getInt(place) & 1) == 1;
    }
}
