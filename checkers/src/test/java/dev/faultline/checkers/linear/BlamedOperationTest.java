package dev.faultline.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.Scale;
import dev.faultline.checkers.explain.Explainer;
import dev.faultline.checkers.explain.Explanation;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.FastPathOracle.Subject;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whichever algorithm finds a violation, it blames the operation whose completion ends the shortest impossible prefix. */
class BlamedOperationTest {
    /** Of each object; {@code -Dfaultline.oracle.histories} gives another number. */
    private static final int HISTORIES = Scale.of(3_000);

    static List<Oracle<?>> oracles() {
        return List.of(
                Oracle.registers(false),
                Oracle.registers(true),
                Oracle.casRegisters(false),
                Oracle.casRegisters(true),
                Oracle.casRegistersHolding(1, false),
                Oracle.crashing(),
                Oracle.mutexes());
    }

    @ParameterizedTest
    @MethodSource("oracles")
    <S extends Model<S>> void by_fast_paths_and_by_the_search(Oracle<S> oracle) {
        int blamed = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = oracle.history(seed);
            Operation expected = BruteForce.firstMisfit(history.judged(), oracle.initial(), oracle.specification());
            for (String algorithm : List.of(Algorithm.AUTO, Algorithm.SEARCH)) {
                Linearizability<S> checker = Linearizability.of(oracle.model()).algorithm(algorithm);
                assertThat(misfit(checker.check(history)))
                        .as("%s, seed %d", algorithm, seed)
                        .isEqualTo(expected);
            }
            assertThat(Explainer.of(oracle.model()).explain(history).map(Explanation::misfit))
                    .as("the explanation, seed %d", seed)
                    .isEqualTo(Optional.ofNullable(expected));
            blamed += expected == null ? 0 : 1;
        }
        assertThat(blamed).isGreaterThan(HISTORIES / 200);
    }

    /** With short turns and narrow windows small histories are judged as large ones are. */
    @ParameterizedTest
    @MethodSource("oracles")
    <S extends Model<S>> void by_searches_in_turns_and_few_completions(Oracle<S> oracle) {
        SingleObjectCheck<S> decider = new SingleObjectCheck<>(oracle.model(), Budget.DEFAULT, List.of(), true);
        for (long seed = 0; seed < HISTORIES; seed++) {
            List<Operation> operations = oracle.history(seed).judged();
            LinearizationSearch.Result result = TurnsOracle.judge(operations, oracle.model());
            Operation expected = BruteForce.firstMisfit(operations, oracle.initial(), oracle.specification());
            Operation found = result instanceof LinearizationSearch.Impossible impossible
                    ? KeyViolation.locate(null, operations, impossible, decider).misfit()
                    : null;
            assertThat(found).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource
    void by_the_paths_of_containers_and_locks(Subject subject) {
        int blamed = 0;
        for (long seed = 0; seed < HISTORIES; seed++) {
            History history = new FastPathOracle(subject).history(seed);
            Operation expected = BruteForce.firstMisfit(history.judged(), subject.initial, subject.specification);
            assertThat(misfit(check(subject.model, history)))
                    .as("%s, seed %d", subject, seed)
                    .isEqualTo(expected);
            blamed += expected == null ? 0 : 1;
        }
        assertThat(blamed).isGreaterThan(HISTORIES / 200);
    }

    @SuppressWarnings("unchecked") // a model is a model of itself
    private static <S extends Model<S>> Verdict check(Model<?> model, History history) {
        return Linearizability.of((S) model).check(history);
    }

    private static @Nullable Operation misfit(Verdict verdict) {
        if (verdict instanceof Valid) {
            return null;
        }
        LinearizabilityWitness witness = (LinearizabilityWitness) ((Invalid) verdict).witness();
        assertThat(witness.shortest()).isTrue();
        return Objects.requireNonNull(witness.misfit());
    }
}
