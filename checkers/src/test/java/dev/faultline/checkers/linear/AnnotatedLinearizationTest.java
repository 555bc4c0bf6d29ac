package dev.faultline.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.linear.LinearizabilityWitness.Placed;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Step;
import dev.faultline.checkers.verdict.Invalid;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AnnotatedLinearizationTest {
    /** Hands out tickets in order, and counts how often a state is put into words. */
    private record Tickets(long next, AtomicInteger described) implements Model<Tickets> {
        @Override
        public Step<Tickets> step(Operation take) {
            return !take.isOk() || Long.valueOf(next).equals(take.value())
                    ? to(new Tickets(next + 1, described))
                    : illegal("the next is %s", next);
        }

        @Override
        public String describe() {
            described.incrementAndGet();
            return "at " + next;
        }
    }

    @Test
    void states_are_put_into_words_only_when_the_order_is_read() {
        History history = History.of(
                Event.invoke(0, "take", null),
                Event.ok(0, "take", 0),
                Event.invoke(0, "take", null),
                Event.ok(0, "take", 1),
                Event.invoke(0, "take", null),
                Event.ok(0, "take", 1));
        AtomicInteger described = new AtomicInteger();
        Invalid invalid =
                (Invalid) Linearizability.of(new Tickets(0, described)).check(history);
        LinearizabilityWitness witness = (LinearizabilityWitness) invalid.witness();

        assertThat(witness.toString()).contains("the next is 2");
        assertThat(described).hasValue(0);
        assertThat(witness.longestOrder()).extracting(Placed::stateAfter).containsExactly("at 1", "at 2");
        assertThat(described).hasValue(2);
    }
}
