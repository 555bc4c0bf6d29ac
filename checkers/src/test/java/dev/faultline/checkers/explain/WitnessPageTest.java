package dev.faultline.checkers.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.collections.SetFullChecker;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.txn.ListAppendChecker;
import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Witness;
import java.util.List;
import org.junit.jupiter.api.Test;

class WitnessPageTest {
    private static String page(Checker checker, Event... events) {
        History history = History.of(events);
        return WitnessPage.html(
                        "a.edn",
                        ((Invalid) checker.check(history)).witness(),
                        history.operations().size())
                .replace('\u00a0', ' ');
    }

    @Test
    void a_lost_write_is_drawn_from_the_witness_alone() {
        String page = page(
                new SetFullChecker(),
                Event.invoke(0, "add", 7).at(1_000_000),
                Event.ok(0, "add", 7).at(2_000_000),
                Event.invoke(0, "add", 8).at(3_000_000),
                Event.ok(0, "add", 8).at(4_000_000),
                Event.invoke(1, "read", null).at(5_000_000),
                Event.ok(1, "read", List.of(8L)).at(6_000_000));

        assertThat(page)
                .contains("element 7 was lost (1 of 2)", "a.edn · 3 operations", "\"look\":\"CROSS\"")
                .contains("<li><div data-invocation=\"0\"><b>add 7</b> <span>Process 0, from 0.001 s to 0.002 s.")
                .contains("<li class=\"violation\"><div data-invocation=\"4\"><b>read → [8]</b>");
    }

    @Test
    void a_long_summary_is_cut_in_the_heading_and_follows_in_full() {
        String summary = "not serializable: G0; in total " + "12 G-single-item, ".repeat(20) + "3 G2-item";

        assertThat(WitnessPage.html("history.edn", Witness.of(summary), 0))
                .contains("<h1>Not serializable", "…</h1>", "<details open", summary);
    }

    @Test
    void transactions_have_one_name_everywhere_and_times_in_a_unit_that_shows_them() {
        List<Object> first = List.of(List.of("r", "x", List.of()), List.of("append", "y", 1));
        List<Object> second = List.of(List.of("r", "y", List.of()), List.of("append", "x", 1));
        String page = page(
                new ListAppendChecker(),
                Event.invoke(0, "txn", first).at(100),
                Event.invoke(1, "txn", second).at(200),
                Event.ok(0, "txn", first).at(900),
                Event.ok(1, "txn", second).at(1000));

        assertThat(page)
                .contains(
                        "<h1>Write skew",
                        "T1 did not see T2",
                        "T1 is process 0: read ",
                        "Process 0, from 100 ns to 900 ns.\nT1")
                .doesNotContain("0.000", "src=", "href=");
    }
}
