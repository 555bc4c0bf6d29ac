package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.verdict.Invalid;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A non-linearizable key and its shortest non-linearizable prefix. Operations that are still open at the end of the
 * prefix are treated as crashed, and their results are erased.
 *
 * @param key the key as EDN; null if the history has only one object
 * @param misfit the operation whose completion ends the prefix
 * @param prefix the operations invoked by then
 * @param unfinished why a shorter bad prefix could not be ruled out; null if this one is the shortest
 * @param impossible the result of checking the prefix
 * @param before a linearization of the prefix that ends one completion earlier; null if none is available
 * @param clashing the input for minimization: the prefix without irrelevant operations, and with some completions
 *     already forgotten
 * @param decider checks subhistories
 */
record KeyViolation<S extends Model<S>>(
        @Nullable String key,
        Operation misfit,
        List<Operation> prefix,
        @Nullable Cause unfinished,
        LinearizationSearch.Impossible impossible,
        LinearizationSearch.@Nullable Found before,
        List<Operation> clashing,
        SingleObjectCheck<S> decider) {

    private static final int OPERATIONS_MAX = 6;

    /** Finds the shortest non-linearizable prefix of a history that is known to be non-linearizable. */
    static <S extends Model<S>> KeyViolation<S> locate(
            @Nullable String key,
            List<Operation> operations,
            LinearizationSearch.Impossible found,
            SingleObjectCheck<S> decider) {
        return new ShortestInvalidPrefix<>(operations, found, decider).shortestBad(key);
    }

    S model() {
        return decider.model();
    }

    long steps() {
        return impossible.steps();
    }

    /** The algorithm's explanation of the conflict; empty if it gave none. */
    String because() {
        return impossible.because().isEmpty()
                ? ""
                : impossible.clash().stream()
                                .limit(OPERATIONS_MAX)
                                .map(operation ->
                                        LinearizabilityWitness.brief(operation).replace("  ", " "))
                                .collect(Collectors.joining(", "))
                        + ": " + impossible.because();
    }

    /** Describes the first non-linearizable operation, for an early verdict that has no counterexample yet. */
    static <S extends Model<S>> Optional<String> first(List<KeyViolation<S>> violations) {
        return violations.stream()
                .filter(violation -> violation.unfinished == null)
                .min(Comparator.comparingInt(violation -> violation.misfit.completedRank()))
                .map(violation -> LinearizabilityWitness.brief(violation.misfit).replace("  ", " ")
                        + " cannot be explained; time ran out before a counterexample was built");
    }

    /**
     * Explains the earliest located violation in full and lists the others. If the budget did not suffice to locate
     * any, the witness gives only an upper bound.
     */
    static <S extends Model<S>> Invalid explain(List<KeyViolation<S>> violations) {
        List<KeyViolation<S>> sorted = violations.stream()
                .sorted(Comparator.comparingInt(violation -> violation.misfit.completedRank()))
                .toList();
        List<KeyViolation<S>> located = sorted.stream()
                .filter(violation -> violation.unfinished == null)
                .toList();
        KeyViolation<S> first = sorted.get(0);
        return new Invalid(
                located.isEmpty() && first.unfinished != null
                        ? UnlocatedWitness.of(first, first.unfinished)
                        : WitnessBuilder.of(located.get(0), located.subList(1, located.size())));
    }
}
