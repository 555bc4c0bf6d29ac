package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Models;
import dev.faultline.checkers.sanity.AbsentReads;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a read of nil means in one check. Registers have a state for each meaning; for other models the history is adapted.
 *
 * @param observed whether such a read observed that there is no value; if not, it learned nothing
 */
record NilReadMeaning(String model, KeyBy keys, boolean observed) {
    /** The models whose reads of nil are observations in every format. */
    private static final Set<String> STORES = Set.of("kv", "map");

    /** For each model, the value that is equivalent to a missing object. */
    private static final Map<String, Object> EMPTY =
            Map.of("counter", 0L, "counter-bounds", 0L, "set", List.of(), "set-full", List.of());

    /** Register checkers that are not sequential models. */
    private static final Set<String> OF_REGISTERS = Set.of("convergence", "staleness");

    /** Whether a read of nil can have either meaning for that model. */
    static boolean concern(String model) {
        return EMPTY.containsKey(model)
                || OF_REGISTERS.contains(model)
                || Models.namesWithNilReads().contains(model);
    }

    /** The sorted names of the models for which {@link #concern} is true. */
    static List<String> models() {
        return ModelOptions.names().stream().filter(NilReadMeaning::concern).toList();
    }

    /** Whether reads of nil are observations by default. */
    static boolean areObserved(String model, History history) {
        return STORES.contains(model) || (history.origin().nilIsAbsent() && concern(model));
    }

    /** Whether {@link #adapt} hides the reads of nil from the model. */
    boolean areHidden() {
        return !observed && STORES.contains(model);
    }

    /** Whether the history has reads of nil. Sequential registers are left out: they keep Knossos's verdicts, and get a hint. */
    boolean mayHideLoss(History history) {
        return (EMPTY.containsKey(model) || OF_REGISTERS.contains(model))
                && new AbsentReads(history, keys.equals(KeyBy.VALUE_TUPLE))
                                .failing()
                                .columns()
                                .size()
                        < history.columns().size();
    }

    /** The history as the model has to see it. */
    History adapt(History history) {
        AbsentReads absent = new AbsentReads(history, keys.equals(KeyBy.VALUE_TUPLE) || model.equals("map"));
        if (!observed) {
            return areHidden() ? absent.failing() : history;
        }
        Object empty = EMPTY.get(model);
        return empty != null
                ? absent.returning(empty)
                : model.equals("multi-register") ? history : absent.withFailures();
    }
}
