package dev.faultline.harness.report.violation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.harness.report.stored.Call;
import dev.faultline.harness.report.stored.CallColumns;
import dev.faultline.harness.report.stored.HistoryToCalls;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WitnessTest {
    private static final long MS = 1_000_000;

    @Test
    void keys_are_split_from_values_and_named_processes_get_numbers() {
        List<Object> read = new ArrayList<>(List.of("a"));
        read.add(null);
        CallColumns calls = HistoryToCalls.of(History.of(
                Event.invoke(3, "cas", List.of("a", List.of(4, 5))).at(1).with("node", "n2"),
                Event.invoke(4, "read", read).at(2),
                Event.ok(4, "read", List.of("a", 5)).at(3),
                Event.info(3, "cas", List.of("a", List.of(4, 5))).at(9)));
        assertThat(calls.at(0))
                .isEqualTo(new Call(0, -1, 3, "n2", "cas", "a", "[4 5]", 1, 9, Outcome.INFO, null, false));
        assertThat(calls.at(0).words()).isEqualTo("cas 4 → 5");

        assertThat(calls.at(1).words()).isEqualTo("read → 5");
        assertThat(calls.ofKey("\"a\"")).hasSize(2);
    }

    @Test
    void a_history_without_times_is_drawn_by_the_order_of_its_events() {
        CallColumns calls = HistoryToCalls.of(
                History.of(Event.invoke(0, "read", null), Event.ok(0, "read", 1), Event.invoke(0, "write", 2)));
        assertThat(calls.at(0).completedAt()).isEqualTo(MS);
        assertThat(calls.at(1).invokedAt()).isEqualTo(2 * MS);
        assertThat(calls.at(1).completedAt()).isEqualTo(Call.NEVER);
    }

    @Test
    void a_history_of_one_object_has_no_keys() {
        CallColumns calls = HistoryToCalls.of(History.of(
                Event.invoke(0, "read", null).at(0),
                Event.ok(0, "read", List.of(1, 2)).at(1),
                Event.invoke(0, "write", List.of(3, 4)).at(2)));
        assertThat(calls.keys()).isEmpty();
        assertThat(calls.at(0).value()).isEqualTo("[1 2]");
        assertThat(calls.at(1).completedAt()).isEqualTo(Call.NEVER);
        assertThat(calls.ofKey(null)).hasSize(2);
    }
}
