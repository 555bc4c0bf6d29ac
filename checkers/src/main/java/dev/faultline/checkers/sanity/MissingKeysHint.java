package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.KeyValueMap;
import dev.faultline.checkers.model.MultiRegister;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Detects a history of several objects that was checked as one, because the user did not specify the keys. */
final class MissingKeysHint {
    /** Common names of the field that holds the key. */
    private static final List<String> NAMES = List.of("key", "k", "register", "object", "lock", "queue");

    private MissingKeysHint() {}

    static Optional<Hint> hint(SuspectVerdict suspect) {
        boolean holdsKeys = suspect.model() instanceof KeyValueMap || suspect.model() instanceof MultiRegister;
        if (!suspect.keyBy().equals(KeyBy.NONE) || holdsKeys) {
            return Optional.empty();
        }
        return where(suspect.history(), HistorySample.of(suspect.history())).map(place -> {
            if (place.equals(KeyBy.VALUE_TUPLE)) {
                return new Hint(
                        "every value looks like [key v], but all were checked as one object",
                        "--key-by value-tuple checks each key separately",
                        "perKey() checks each key separately");
            }
            return new Hint(
                    "operations have different keys under " + place.name() + ", but all were checked as one object",
                    "--key-by " + place.name() + " checks each key separately",
                    "keyBy(new KeyBy(\"" + place.name() + "\")) checks each key separately");
        });
    }

    /**
     * Where operations seem to have their keys; empty where they seem to have none. A few without a key do not merge all keys.
     * A key beside the value wins over the shape of the values.
     */
    static Optional<KeyBy> where(History history, List<Operation> sample) {
        Set<Object> used = new HashSet<>();
        for (Operation operation : sample) {
            used.addAll(history.event(operation.invokedRank()).extra().keySet());
        }
        boolean tuples = valuesHaveKeys(history, sample);
        for (String name : NAMES) {
            if (used.contains(Keyword.of(name))
                    && !(tuples && repeats(history, sample, name))
                    && differ(history, name)) {
                return Optional.of(new KeyBy(":" + name));
            }
        }
        return tuples && (!areInOwnField(history, sample) || repeats(history, sample, "key"))
                ? Optional.of(KeyBy.VALUE_TUPLE)
                : Optional.empty();
    }

    /** Whether operations have a field for their key, even if all have the same key. */
    static boolean areInOwnField(History history, List<Operation> sample) {
        return sample.stream().anyMatch(operation -> history.extra(operation.invokedRank(), "key") != null);
    }

    /** Whether that field only repeats the first part of each value. */
    private static boolean repeats(History history, List<Operation> sample, String name) {
        return sample.stream().allMatch(operation -> {
            Object key = history.extra(operation.invokedRank(), name);
            return key == null || (operation.argument() instanceof List<?> parts && parts.indexOf(key) == 0);
        });
    }

    /**
     * Whether values are pairs, and a question such as {@code [key nil]} shows that the first part is no value. Only a read shows
     * that beyond doubt: a compare-and-set {@code [old nil]} looks the same.
     */
    private static boolean valuesHaveKeys(History history, List<Operation> sample) {
        boolean queried = false;
        boolean read = false;
        int keyless = 0;
        for (Operation operation : sample) {
            if (operation.argument() instanceof List<?> value
                    && (value.size() == 2
                            || (value.size() == 3 && operation.function().equals("cas"))) // [key old new]
                    && value.get(0) != null) {
                boolean isQuery = operation.isOk() && value.get(1) == null;
                queried |= isQuery;
                read |= isQuery && AbsentReads.isRead(operation.function());
            } else {
                keyless++;
            }
        }
        return read ? 2 * keyless < sample.size() : queried && keyless == 0 && areTuples(history);
    }

    private static boolean areTuples(History history) {
        try {
            return !history.columns().byValueTuple().isEmpty();
        } catch (MalformedOperation e) {
            return false;
        }
    }

    /** Whether operations name different keys there. */
    private static boolean differ(History history, String name) {
        Object first = null;
        for (int rank : history.columns().invoked()) {
            Object key = history.extra(rank, name);
            if (first != null && key != null && !key.equals(first)) {
                return true;
            }
            first = first == null ? key : first;
        }
        return false;
    }
}
