package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.linear.FastPath.Answer;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Decides whether one object's history is linearizable, with the first fast path that applies or else the search.
 *
 * @param paths the allowed fast paths, in the order in which they are tried
 * @param search whether the search may run when no fast path applies
 */
record SingleObjectCheck<S extends Model<S>>(S model, Budget budget, List<FastPath> paths, boolean search) {

    /**
     * The result of one check.
     *
     * @param algorithm the name of the algorithm that produced it
     * @param peakBytes the peak memory of the search; 0 for a fast path, which needs only a few numbers per operation
     */
    record Decision(LinearizationSearch.Result result, String algorithm, long peakBytes) {}

    /**
     * Returns the decider for subhistories of a non-linearizable history. If the search found the violation, the fast
     * paths did not apply, and they are not tried again.
     */
    SingleObjectCheck<S> forPartsOf(LinearizationSearch.Impossible found) {
        return search && found.because().isEmpty() ? new SingleObjectCheck<>(model, budget, List.of(), true) : this;
    }

    Decision decide(List<Operation> operations) {
        return decide(operations, budget);
    }

    Decision decide(List<Operation> operations, Budget within) {
        List<String> reasons = new ArrayList<>();
        if (!paths.isEmpty()) {
            Operations columns = Operations.of(operations);
            for (FastPath path : paths) {
                Answer answer = path.decide(columns, model);
                if (answer instanceof Answer.Possible possible) {
                    return new Decision(found(columns, possible.order()), path.name(), 0);
                } else if (answer instanceof Answer.Impossible impossible) {
                    return new Decision(
                            new LinearizationSearch.Impossible(
                                    columns.size(),
                                    impossible.clash().stream()
                                            .map(columns::operation)
                                            .toList(),
                                    impossible.because(),
                                    -1),
                            path.name(),
                            0);
                } else if (answer instanceof Answer.NotMine not) {
                    reasons.add(path.name() + " does not apply: " + not.reason());
                }
            }
        }
        if (!search) {
            return new Decision(
                    new LinearizationSearch.Exhausted(String.join("; ", reasons), 0, Cause.INAPPLICABLE), "none", 0);
        }
        ConflictWindowSearch narrowing = model instanceof HoldsOneValue holder
                ? new ConflictWindowSearch(() -> new HistoryRelaxations(operations, holder))
                : null;
        SearchPortfolio searches =
                new SearchPortfolio(SearchProblemBuilder.prepare(operations, model), within, narrowing);
        return new Decision(searches.run(), Algorithm.SEARCH, searches.peakBytes());
    }

    /** Assigns each operation a linearization point: the latest invocation among it and its predecessors. */
    private static LinearizationSearch.Found found(Operations columns, int[] order) {
        int[] points = new int[order.length];
        int moment = -1;
        for (int i = 0; i < order.length; i++) {
            moment = Math.max(moment, columns.invoked()[order[i]]);
            points[i] = moment;
        }
        return new LinearizationSearch.Found(
                Arrays.stream(order).mapToObj(columns::operation).collect(Collectors.toUnmodifiableList()),
                points,
                columns.size());
    }
}
