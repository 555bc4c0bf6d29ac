package dev.faultline.checkers.linear;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.HoldsOneValue;
import dev.faultline.checkers.model.Model;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Compares searches that take the shortest of turns, and look for few impossible completions between them, with brute force. */
final class TurnsOracle {
    private static final Map<String, Oracle<?>> ORACLES = Map.of(
            "registers", Oracle.registers(false),
            "cas registers", Oracle.casRegisters(false),
            "cas registers with one value", Oracle.casRegistersHolding(1, false),
            "crashing", Oracle.crashing(),
            "overwriting", Oracle.overwriting(),
            "mutexes", Oracle.mutexes());

    private TurnsOracle() {}

    /** The small history judged as a large one is. */
    static <S extends Model<S>> LinearizationSearch.Result judge(List<Operation> operations, S model) {
        ConflictWindowSearch narrowing = new ConflictWindowSearch(
                () -> new HistoryRelaxations(operations, (HoldsOneValue) model), 1, Operation.NEVER);
        return new SearchPortfolio(SearchProblemBuilder.prepare(operations, model), Budget.DEFAULT, narrowing, 1).run();
    }

    /** The first history that is judged wrongly; null when there is none among so many. */
    static @Nullable String firstDifference(String oracle, long first, long seeds) {
        return firstDifference(Objects.requireNonNull(ORACLES.get(oracle), oracle), first, seeds);
    }

    private static <S extends Model<S>> @Nullable String firstDifference(Oracle<S> oracle, long first, long seeds) {
        for (long tried = 0; tried < seeds; tried++) {
            long seed = (first + tried) % seeds;
            List<Operation> operations = oracle.history(seed).judged();
            boolean expected = BruteForce.isLinearizable(operations, oracle.initial(), oracle.specification());
            LinearizationSearch.Result result = judge(operations, oracle.model());
            if (result instanceof LinearizationSearch.Found != expected) {
                return "seed " + seed + ": " + (expected ? "possible" : "impossible") + ", but " + result;
            }
            if (result instanceof LinearizationSearch.Impossible found
                    && !found.clash().isEmpty()) {
                List<Operation> forgetful = operations.stream()
                        .map(operation -> found.clash().contains(operation) ? operation : operation.crashed())
                        .toList();
                if (BruteForce.isLinearizable(forgetful, oracle.initial(), oracle.specification())) {
                    return "seed " + seed + ": possible without the other completions, but " + result;
                }
            }
        }
        return null;
    }
}
