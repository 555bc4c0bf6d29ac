package dev.faultline.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.Scale;
import dev.faultline.checkers.generate.GeneratedHistory;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.FastPathOracle.Subject;
import dev.faultline.checkers.model.Stack;
import dev.faultline.checkers.verdict.Invalid;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StackQueuePruningTest {
    private static final int HISTORIES = Scale.of(3_000);

    @ParameterizedTest
    @EnumSource
    void leaving_out_unseen_puts_changes_no_verdict(Subject subject) {
        for (long seed = 0; seed < HISTORIES; seed++) {
            List<Operation> all = new FastPathOracle(subject).history(seed).judged();
            List<Operation> fewer = StackQueuePruning.withoutUnseenPuts(all, subject.model);
            assertThat(BruteForce.isLinearizable(fewer, subject.initial, subject.specification))
                    .as("seed %d", seed)
                    .isEqualTo(BruteForce.isLinearizable(all, subject.initial, subject.specification));
        }
    }

    @Test
    void the_end_of_a_stack_history_decides_as_the_search_does() {
        SingleObjectCheck<Stack> decider =
                new SingleObjectCheck<>(new Stack(), Budget.DEFAULT, Algorithm.paths(Algorithm.AUTO), true);
        int[] decided = new int[2];
        for (long seed = 0; seed < HISTORIES / 10; seed++) {
            List<Operation> all = GeneratedHistory.of("stack", 30)
                    .concurrency(4)
                    .crashRate(0.05)
                    .withViolation()
                    .seed(seed)
                    .history()
                    .judged();
            for (int rank = 30; rank < 60; rank += 3) {
                int end = rank;
                List<Operation> prefix = all.stream()
                        .filter(operation -> operation.invokedRank() < end)
                        .map(operation -> operation.completedRank() <= end ? operation : operation.crashed())
                        .toList();
                LinearizationSearch.Result result = StackQueuePruning.decideByItsEnd(prefix, decider);
                if (result != null) {
                    SingleObjectCheck<Stack> search =
                            new SingleObjectCheck<>(new Stack(), Budget.DEFAULT, List.of(), true);
                    assertThat(result)
                            .as("seed %d, rank %d", seed, rank)
                            .hasSameClassAs(search.decide(prefix).result());
                    decided[result instanceof LinearizationSearch.Found ? 0 : 1]++;
                }
            }
        }
        assertThat(decided[0]).isPositive();
        assertThat(decided[1]).isPositive();
    }

    @Test
    void the_failing_pop_of_a_long_history_is_found_in_few_steps() {
        History history = GeneratedHistory.of("stack", 800).withViolation().history();
        Linearizability<Stack> checker = Linearizability.of(new Stack()).budget(Budget.steps(100_000));
        assertThat(((Invalid) checker.check(history)).witness())
                .isInstanceOfSatisfying(
                        LinearizabilityWitness.class,
                        witness -> assertThat(witness.shortest()).isTrue());
    }
}
