package dev.faultline.checkers.model;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One key of a key-value store, with get (or read), put (or write), delete (or remove), append, and cas, whose value is
 * {@code [expected new]}. Append adds a string to the stored string, or an element to the stored list; on nil it starts
 * a new one. A get of nil, like a cas from nil, observes that the key does not exist. For histories of many keys,
 * checked by key; {@link KeyValueMap} holds them all.
 *
 * @param exists false before the first put and after a delete. Many stores answer with the empty string then, so that
 *     is the value
 */
public record KeyValue(@Nullable Object value, boolean exists) implements Model<KeyValue> {
    /** A key that does not exist, and that a get finds as nil or as the empty string. */
    public KeyValue() {
        this("");
    }

    /** A key that begins with this value; with nil or the empty string it does not exist yet. */
    public KeyValue(@Nullable Object value) {
        this(value, value != null && !value.equals(""));
    }

    @Override
    public Step<KeyValue> step(Operation op) {
        return switch (op.function()) {
            case "get", "read" ->
                !op.isOk() || fits(op.value()) ? same() : illegal("get %s, but the key holds %s", op.value(), held());
            case "put", "write" -> holding(op.value());
            case "delete", "remove" -> holding(null);
            case "append" -> holding(append(value, op, op.value()));
            case "cas" ->
                fits(op.pair().first())
                        ? holding(op.pair().second())
                        : illegal("cas from %s, but the key holds %s", op.pair().first(), held());
            default -> illegal("the model has no function %s", op.function());
        };
    }

    private boolean fits(@Nullable Object found) {
        return found == null ? !exists : found.equals(value);
    }

    private Step<KeyValue> holding(@Nullable Object next) {
        return to(next == null ? new KeyValue() : new KeyValue(next, true));
    }

    private @Nullable Object held() {
        return exists ? value : null;
    }

    /** Whether the function is a read. */
    static boolean gets(String function) {
        return function.equals("get") || function.equals("read");
    }

    @Override
    public UnaryOperator<KeyValue> merging(List<Operation> operations) {
        return new UnobservableStateMerger(operations);
    }

    /** Returns the stored string or list with the addition appended. */
    static Object append(@Nullable Object current, Operation op, @Nullable Object addition) {
        if (addition instanceof String text && (current == null || current instanceof String)) {
            return current == null ? text : current + text;
        }
        if (current == null || current instanceof List<?> || current.equals("")) {
            List<@Nullable Object> grown = new ArrayList<>(current instanceof List<?> list ? list : List.of());
            grown.add(addition);
            return grown;
        }
        throw new MalformedOperation(op + ": nothing can be appended to " + Edn.print(current));
    }

    @Override
    public Set<String> functions() {
        return Set.of("get", "read", "put", "write", "delete", "remove", "append", "cas");
    }

    @Override
    public boolean refusable(Operation op) {
        return op.function().equals("cas") || gets(op.function());
    }

    @Override
    public boolean changesNothing(Operation op) {
        // A cas from the empty string to the empty string creates the key.
        return gets(op.function())
                || (op.function().equals("cas")
                        && !"".equals(op.pair().first())
                        && Objects.equals(op.pair().first(), op.pair().second()));
    }

    @Override
    public String describe() {
        return Edn.print(held());
    }
}
