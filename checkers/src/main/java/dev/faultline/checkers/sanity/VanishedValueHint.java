package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.CasRegister;
import dev.faultline.checkers.model.CasRegisterObserved;
import dev.faultline.checkers.model.KeyValueMap;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.MultiRegister;
import dev.faultline.checkers.model.Register;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a history that is valid only because reads of nil count as no information, or because calls that found no key
 * are recorded as failed. If those calls mean that the value was absent, a write was lost.
 *
 * <p>This runs after every VALID, so a single pass first decides whether a search is needed. A read of nil can be
 * ordered before all writes, unless it began after the completion of an operation that wrote or read a value of its
 * key.
 */
final class VanishedValueHint {
    private VanishedValueHint() {}

    static Optional<Hint> hint(SuspectVerdict suspect) {
        Model<?> strict = strict(suspect.model());
        if (strict == null) {
            return Optional.empty();
        }
        History history = suspect.history();
        boolean several = strict instanceof MultiRegister;
        boolean tuples = suspect.keyBy().equals(KeyBy.VALUE_TUPLE);
        History observed = several ? history : new AbsentReads(history, tuples).withFailures();
        boolean vanishes = several ? vanishesInParts(observed, tuples) : vanishes(observed, suspect.keyBy());
        // The pass is nearly exact for one register, so there a search that runs out of steps does not suppress the
        // hint.
        boolean lost =
                vanishes && (several ? suspect.isInvalidOn(strict, observed) : !suspect.isValidOn(strict, observed));
        // The verdict may be for a weaker guarantee than linearizability.
        if (!lost || suspect.isInvalidOn(suspect.model(), history)) {
            return Optional.empty();
        }
        return Optional.of(lost(history, observed));
    }

    /** Returns the hint for a key-value store, whose model observes nil but was checked without the gets of nil. */
    static Optional<Hint> ofStore(SuspectVerdict suspect) {
        boolean tuples = suspect.keyBy().equals(KeyBy.VALUE_TUPLE) || suspect.model() instanceof KeyValueMap;
        AbsentReads absent = new AbsentReads(suspect.history(), tuples);
        History observed = absent.withFailures();
        return suspect.isInvalidOn(suspect.model(), observed) && !suspect.isInvalidOn(suspect.model(), absent.failing())
                ? Optional.of(lost(suspect.history(), observed))
                : Optional.empty();
    }

    private static Hint lost(History history, History observed) {
        return observed.columns().size() == history.columns().size()
                ? new Hint(
                        "valid only if reads of nil give no information",
                        "if nil means that no value was stored, a value was lost: --nil-reads initial shows which",
                        "if nil means that no value was stored, a value was lost: ofNothing() shows which")
                : new Hint(
                        "valid only if calls that found no key, such as those that failed with"
                                + " :key-does-not-exist, give no information",
                        "if the key was really absent, a value was lost: --nil-reads initial shows which",
                        "if the key was really absent, a value was lost: record them as reads of nil, and use"
                                + " ofNothing()");
    }

    /**
     * Returns the variant of the model in which a read of nil observes an absent value. Returns null if the model
     * already does that, has an initial value, or has no such variant.
     */
    private static @Nullable Model<?> strict(Model<?> model) {
        if (model instanceof Register register) {
            return register.value() == null && !register.nilIsValue() ? Register.ofNothing() : null;
        } else if (model instanceof CasRegister register) {
            return register.value() == null && !register.nilIsValue() ? CasRegister.ofNothing() : null;
        } else if (model instanceof CasRegisterObserved register) {
            return register.value() == null && !register.nilIsValue() ? new CasRegisterObserved(null, true) : null;
        }
        return model instanceof MultiRegister && model.equals(new MultiRegister()) ? MultiRegister.ofNothing() : null;
    }

    private static boolean vanishes(History history, KeyBy keyBy) {
        Operations all = history.columns();
        AbsentReads absent = new AbsentReads(history, keyBy.equals(KeyBy.VALUE_TUPLE));
        boolean[] nil = new boolean[all.valueTable().size()];
        for (int value = 0; value < nil.length; value++) {
            nil[value] = absent.isNil(all.valueTable().get(value));
        }
        int last = all.size() - 1;
        while (last >= 0 && !(all.ok()[last] && nil[all.results()[last]])) {
            last--;
        }
        Map<@Nullable Object, Integer> firstShown = new HashMap<>();
        for (int op = 0; op <= last; op++) {
            if (!all.ok()[op]) {
                continue;
            }
            Object key = key(history, all, op, keyBy);
            int shown = firstShown.getOrDefault(key, Operation.NEVER);
            if (nil[all.results()[op]] && shown < all.invoked()[op]) {
                return true;
            } else if (!nil[all.results()[op]] && all.completed()[op] < shown) {
                firstShown.put(key, all.completed()[op]);
            }
        }
        return false;
    }

    private static @Nullable Object key(History history, Operations all, int op, KeyBy keyBy) {
        if (keyBy.equals(KeyBy.NONE)) {
            return null;
        }
        if (!keyBy.equals(KeyBy.VALUE_TUPLE)) {
            return history.extra(all.invoked()[op], keyBy.name().substring(1));
        }
        return all.valueTable().get(all.arguments()[op]) instanceof List<?> parts && !parts.isEmpty()
                ? parts.get(0)
                : null;
    }

    /** A transaction can also find nil in one register and a value in another that was written with it, at any time. */
    private static boolean vanishesInParts(History history, boolean tuples) {
        return history.judged().stream()
                .filter(Operation::isOk)
                .flatMap(operation -> TransactionStep.of(tuples ? operation.withoutKey() : operation))
                .anyMatch(part -> !part.writes() && part.value() == null);
    }
}
