package dev.faultline.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Operations;
import dev.faultline.checkers.linear.FastPath.Answer;
import dev.faultline.checkers.model.ElementSet;
import dev.faultline.checkers.model.Step;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Ten clients add elements to a set, which is then read as a whole. */
class LostElementsTest {
    private static final int CLIENTS = 10;

    private static History history(int elements, Set<Long> lost) {
        List<Event> events = new ArrayList<>();
        Set<Long> found = new TreeSet<>();
        for (long element = 0; element < elements + CLIENTS; element++) {
            if (element >= CLIENTS) {
                events.add(Event.ok((int) (element % CLIENTS), "add", element - CLIENTS));
            }
            if (element < elements) {
                events.add(Event.invoke((int) (element % CLIENTS), "add", element));
                found.add(element);
            }
        }
        found.removeAll(lost);
        events.add(Event.invoke(0, "read", null));
        events.add(Event.ok(0, "read", found));
        return History.of(events);
    }

    /** The steps are far fewer than a search needs that tries the orders of ten adds at a time. */
    @Test
    void theyAreNamedFirstHoweverManyWereFound() {
        Verdict verdict = Linearizability.of(new ElementSet())
                .budget(Budget.steps(10_000))
                .check(history(6_000, Set.of(3000L, 3001L, 3002L)));

        assertThat(verdict)
                .isInstanceOfSatisfying(
                        Invalid.class,
                        invalid -> assertThat(invalid.witness().summary())
                                .startsWith(
                                        "the history is not linearizable: read lacks [3000 3001 3002], which the set holds: process 0 read")
                                .hasSizeLessThan(400));
    }

    @Test
    void theOrderThatProvesAHistoryPossibleIsLegal() {
        int orders = 0;
        for (long seed = 0; seed < 2_000; seed++) {
            List<Operation> operations =
                    RandomObjects.history(RandomObjects.Kind.GROWING_SET, seed).judged();
            if (new GrowOnlySetFastPath().decide(Operations.of(operations), new ElementSet())
                    instanceof Answer.Possible possible) {
                orders++;
                int latest = -1;
                ElementSet state = new ElementSet();
                for (int op : possible.order()) {
                    Operation next = operations.get(op);
                    latest = Math.max(latest, next.invokedRank());
                    assertThat(latest).as("seed %d", seed).isLessThan(next.completedRank());
                    Step<ElementSet> step = state.step(next);
                    assertThat(step).as("seed %d: %s", seed, next).isInstanceOf(Step.Next.class);
                    state = ((Step.Next<ElementSet>) step).state();
                }
            }
        }
        assertThat(orders).isGreaterThan(200);
    }
}
