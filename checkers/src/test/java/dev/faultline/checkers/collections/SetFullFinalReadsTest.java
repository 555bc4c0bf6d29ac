package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the end of a history is judged, where one read that has an element says nothing of the other nodes. */
class SetFullFinalReadsTest {
    private static final SetFullChecker CHECKER = new SetFullChecker();

    /** After an acknowledged add of 1; an event with a star is marked as final. */
    private static History history(String events) {
        String all = "0 add 1; 0 ok; " + events;
        String[] words = all.split(";", -1);
        List<Event> marked = new ArrayList<>();
        for (Event event : Calls.history(all.replace("*", "")).events()) {
            marked.add(words[marked.size()].contains("*") ? event.with("final?", true) : event);
        }
        return History.of(marked);
    }

    private static String told(SetFullChecker checker, History history) {
        Finding finding = checker.find(history);
        return finding.details().containsKey(Finding.REMARK)
                ? "remark"
                : finding.verdict().word();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 read*; 2 read*; 1 ok [1]; 2 ok [1]                            | valid   | valid
        1 read*; 2 read*; 1 ok [1]; 2 ok []                             | invalid | invalid
        1 read*; 2 read*; 1 ok []; 2 ok [1]                             | invalid | invalid
        1 read; 2 read; 1 ok* []; 2 ok* [1]                             | invalid | invalid
        1 read*; 1 ok []; 2 read*; 2 ok [1]                             | invalid | invalid
        1 read; 1 ok []; 2 read*; 2 ok [1]                              | valid   | valid
        1 read; 2 read*; 2 ok [1]; 1 ok []                              | valid   | valid
        2 read*; 2 ok [1]; 1 read; 2 read; 1 ok []; 2 ok [1]            | unknown | unknown
        0 add 2; 0 info; 1 read*; 2 read*; 1 ok [1 2]; 2 ok [1]         | remark  | remark
        0 add 2; 1 read*; 0 ok; 2 read*; 1 ok [1]; 2 ok [1 2]           | valid   | valid
        1 read*; 2 read*; 1 ok [1]; 2 fail                              | remark  | remark
        1 read; 1 ok [1]; 2 read*; 2 info                               | remark  | unknown
        1 read; 2 read; 1 ok [1]; 2 ok [1]                              | valid   | valid
        1 read; 2 read; 1 ok [1]; 2 ok []                               | unknown | invalid
        1 read; 2 read; 1 ok []; 2 ok [1]                               | unknown | invalid
        1 read; 2 read; 1 ok []; 3 read; 2 ok [1]; 3 ok [1]             | remark  | invalid
        1 read; 1 ok []; 1 read; 1 ok [1]                               | valid   | invalid
        1 read; 1 ok [1]; 0 add 2; 0 ok                                 | valid   | unknown
        """)
    void final_reads_are_held_to_what_was_known_and_no_order_of_others_is_guessed(
            String events, String verdict, String verdictOnEveryRead) {
        assertThat(told(CHECKER, history(events))).isEqualTo(verdict);
        assertThat(told(CHECKER.inEveryFinalRead(), history(events))).isEqualTo(verdictOnEveryRead);
    }

    @Test
    void who_lacks_an_element_is_told_with_who_had_it() {
        Invalid invalid = (Invalid) CHECKER.check(history("1 read*; 2 read*; 1 ok []; 2 ok [1]"));
        assertThat(invalid.witness().toString()).isEqualTo("""
            missing from a final read, though other reads had it: 1
              process 0 added 1, acknowledged at 0.001 s; the final read of process 1 from 0.002 s to 0.004 s lacks it, but it was visible to process 2 at 0.005 s\
            """);
    }

    @Test
    void what_a_reader_lacks_to_the_end_counts_as_lost() {
        assertThat(CHECKER.losses(history("1 read*; 1 ok []; 2 read*; 2 ok [1]"))
                        .orElseThrow()
                        .lost())
                .extracting(Operation::argument)
                .containsExactly(1L);
        assertThat(CHECKER.losses(history("1 read*; 1 ok []; 1 read*; 1 ok [1]"))
                        .orElseThrow()
                        .lost())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n1, valid", "n2, unknown"})
    void a_read_that_hung_is_not_among_the_last_when_its_node_has_answered_a_later_one(String node, String verdict) {
        History history = History.of(history("1 read; 2 read; 2 ok [1]; 3 read; 3 ok [1]; 1 ok []").events().stream()
                .map(event -> event.with("node", event.process().toString().equals("1") ? node : "n1"))
                .toList());
        assertThat(told(CHECKER, history)).isEqualTo(verdict);
    }

    @Test
    void where_every_final_read_counts_a_node_that_answers_none_leaves_it_unknown() {
        History history = History.of(history("1 read; 2 read; 1 ok [1]; 2 info").events().stream()
                .map(event -> event.with("node", "n" + event.process()))
                .toList());
        assertThat(told(CHECKER, history)).isEqualTo("valid");
        assertThat(CHECKER.inEveryFinalRead().check(history))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.NO_FINAL_READ.because(
                        "no final read of n2 was answered, so elements may be missing there"));
    }
}
