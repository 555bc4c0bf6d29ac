package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.EventType;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Valid;
import dev.faultline.checkers.verdict.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Final reads that differ. Process p talks to node p, and an event comes every second. */
class StrictSetTest {
    private static final SetChecker LENIENT = new SetChecker();
    private static final SetChecker STRICT = LENIENT.inEveryFinalRead();

    private final List<Event> events = new ArrayList<>();

    private void call(@Nullable Object argument, Event end) {
        String node = "n" + end.process();
        Event begin = Event.of(EventType.INVOKE, end.process(), end.function(), argument);
        events.add(begin.at(events.size() * 1_000_000_000L).with("node", node));
        events.add(end.at(events.size() * 1_000_000_000L).with("node", node));
    }

    private void add(long... elements) {
        for (long element : elements) {
            call(element, Event.ok(1, "add", element));
        }
    }

    private void read(long process, Long... elements) {
        call(null, Event.ok(process, "read", List.of(elements)));
    }

    private Finding found(SetChecker checker) {
        return checker.find(History.of(events));
    }

    private Witness witness() {
        return ((Invalid) found(STRICT).verdict()).witness();
    }

    private List<Operation> lost(SetChecker checker) {
        return checker.losses(History.of(events)).orElseThrow().lost();
    }

    @Test
    void a_node_that_lacks_what_was_acknowledged_is_named_with_the_elements() {
        add(1, 2, 3);
        read(1, 1L, 2L, 3L);
        read(3, 1L);

        assertThat(witness().summary())
                .isEqualTo("n3 lacks 2 acknowledged elements (2..3) that other final reads have");
        assertThat(witness().story())
                .containsExactly(
                        "process 1 (n1) added 2, acknowledged at 3.000 s",
                        "the final read of process 3 (n3), begun at 8.000 s, lacks it; that of process 1 (n1), begun at"
                                + " 6.000 s, has it",
                        "2 such elements are missing from the only final read of n3");
        assertThat(witness().cited())
                .filteredOn(Cited::culprit)
                .extracting(cited -> cited.operation().call())
                .containsExactly("add 2", "add 3");
        assertThat(witness().toData()).containsEntry("missing", Map.of("n3", List.of("2", "3")));
        assertThat(lost(STRICT)).hasSize(2);
    }

    @Test
    void where_a_node_may_be_behind_that_is_remarked_on_and_no_loss() {
        add(1);
        read(1, 1L);
        assertThat(found(LENIENT).details()).doesNotContainKey(Finding.REMARK);
        read(3);

        assertThat(found(LENIENT).verdict()).isInstanceOf(Valid.class);
        assertThat(found(LENIENT).details().get(Finding.REMARK))
                .asString()
                .startsWith("final reads differ: n3 lacks 1 acknowledged element (1)");
        assertThat(lost(LENIENT)).isEmpty();
    }

    @Test
    void a_node_that_catches_up_has_read_stale_and_lost_nothing() {
        add(1);
        read(3);
        read(3, 1L);

        assertThat(witness().summary()).startsWith("a final read of n3 lacks");
        assertThat(witness().cited())
                .filteredOn(Cited::culprit)
                .extracting(cited -> cited.operation().function())
                .containsExactly("read");
        assertThat(lost(STRICT)).isEmpty();
    }

    @Test
    void nobody_is_accused_for_an_early_read_or_an_add_of_unknown_outcome() {
        read(3);
        add(1);
        call(2L, Event.info(2, "add", 2L));
        read(1, 1L, 2L);
        read(3, 1L);

        assertThat(found(STRICT).verdict()).isInstanceOf(Valid.class);
        assertThat(found(STRICT).details().get(Finding.REMARK)).asString().contains("differ in 1 element (2)");
    }

    @Test
    void what_is_lost_everywhere_is_told_first_and_nothing_counts_twice() {
        add(1, 2);
        read(1, 2L);
        read(2);
        read(3);

        assertThat(witness().summary()).startsWith("element 1 was lost (1 of 2 acknowledged); n2 lacks");
        assertThat(witness().cited()).extracting(Cited::operation).doesNotHaveDuplicates();
        assertThat(lost(STRICT)).hasSize(2);
    }

    @Test
    void of_a_node_that_answers_no_final_read_nothing_is_known() {
        add(1);
        read(1, 1L);
        call(null, Event.fail(3, "read", null));

        assertThat(found(LENIENT).verdict()).isInstanceOf(Valid.class);
        assertThat(found(STRICT).verdict())
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.NO_FINAL_READ.because(
                        "no final read was answered by n3, so acknowledged elements may be missing there"));
        read(3, 1L);
        assertThat(found(STRICT).verdict()).isInstanceOf(Valid.class);
    }
}
