package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kinds of histories that tests of others have recorded, made up anew. */
class BroughtHistoriesTest {
    private static final String SKEW = "ok txn [[:r 1 nil] [:append 2 7]]; ok txn [[:r 2 nil] [:append 1 8]]";

    @TempDir
    Path folder;

    /** Calls of one process in short: {@code ok read nil > 1} is the outcome, the function, what was asked, and another answer. */
    private static String events(String calls) {
        StringBuilder events = new StringBuilder();
        for (String call : calls.split("; ")) {
            String[] words = call.split(" ", 3);
            String[] values = words[2].split(" > ");
            String event = "{:process 0 :type :%s :f :%s :value %s}\n";
            events.append(event.formatted("invoke", words[1], values[0]));
            events.append(event.formatted(words[0], words[1], values[values.length - 1]));
        }
        return events.toString();
    }

    private String told(String content, String... options) throws IOException {
        Path file = Files.writeString(folder.resolve("history.json"), content);
        Terminal.Ended ended = Terminal.run(Stream.concat(Stream.of("check", file.toString()), Stream.of(options))
                .filter(word -> !word.isEmpty())
                .toArray(String[]::new));
        assertThat(ended.err()).isEmpty();
        return String.join("\n", ended.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "error": "Nothing at p" | Nothing at p
        "ok": false             | ok: false
        "status": 410           | status: 410
        "node": "n1"            | no result
        """)
    void a_valid_verdict_counts_the_reads_that_may_hide_a_lost_key(String answer, String quoted) throws IOException {
        String records = """
            {"op": "put", "key": "p", "value": 0, "start": 1, "end": 2}
            {"op": "get", "key": "p", "value": 0, "start": 3, "end": 4}
            {"op": "get", "key": "p", "start": 5, "end": 6, %s}
            """.formatted(answer);
        assertThat(told(records))
                .contains("  valid  ", "1 read was ignored; it failed with \"" + quoted + "\"", "--field absent=TEXT");
        assertThat(told(records, "--json")).contains("\"readsLeftOut\":1", quoted);
        assertThat(told(records, "--field", "absent=other")).contains("  valid  ", " ignored; ");
        assertThat(told(records, "--field", "absent=other|" + quoted))
                .contains("  invalid  ")
                .doesNotContain(" ignored; ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ok write [[:w 1 5]]; ok txn [[:r 1 5] [:w 1 6]]; ok read [[:r 1 6]]   | ''          | valid   | detected model: rw-register
        fail write [[:w 1 5]]; ok txn [[:w 2 6]]; ok read [[:r 1 5]]          | ''          | invalid | G1a
        ok write [[:append 1 5]]; ok read [[:r 1 [5]]]                        | ''          | valid   | detected model: list-append
        ok broadcast 1; ok read nil > [1]                                     | --model all | valid   | detected model: set-full
        ok broadcast 1; ok broadcast 2; ok read nil > [1]                     | ''          | invalid | lost
        ok broadcast 1; ok read nil > [1]                                     | --model set | unknown | --model set-full supports these
        fail write 1; fail read nil                                           | ''          | unknown | all 2 failed
        fail write 1; info write 2; ok read nil                               | ''          | unknown | no write succeeded
        ok add [:a 1]; ok read [:a nil] > [:a [1]]                            | --model set-full | invalid | --key-by value-tuple
        info add [:a 1]; ok add [:b 2]; ok read [:a nil] > [:a [1]]; ok read [:b nil] > [:b [2]] | '' | valid | detected model: set-full --key-by
        ok add [:a 1]; ok add [:b 2]; ok read [:b nil] > [:b []]              | ''          | invalid | key :b:
        ok add [:a 1]; ok add [:b 2]; ok read [:b nil] > [:b [2]]             | --model set-full --key-by value-tuple | unknown | key :a: no read
        fail add [:a 1]; ok read [:a nil] > [:a [1]]                          | --model set-full --key-by value-tuple | invalid | key :a:
        ok add 1; ok read nil > [1]                                           | --model set-full --key-by :key | unknown | :key
        ok add 1 :key 1; ok add 2 :key 2; ok read 1 :key 1; ok read 2 :key 2  | --model counter-bounds --key-by :key | valid | 4 operations
        ok enqueue [:a 1]; ok drain [:a nil] > [:a []]                        | ''          | invalid | key :a: message 1 was lost
        """)
    void each_gets_its_verdict(String calls, String options, String verdict, String words) throws IOException {
        assertThat(told(events(calls), options.split(" "))).contains("  " + verdict + "  ", words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                        | valid
        --consistency strong-session-serializable | valid
        --consistency strict-serializable         | unknown
        --model multi-register                    | unknown
        --model all                               | unknown
        --initial 0                               | unknown
        """)
    void the_order_of_lines_in_Plumes_format_is_no_real_time(String options, String verdict) throws IOException {
        assertThat(told("w(7,3,1,1)\nr(8,0,2,2)\nr(7,0,2,3)\nr(7,3,2,4)\n", options.split(" ")))
                .contains("  " + verdict + "  ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1\t:invoke\t:read\tnil\n1\t:OK\t:read\t%d",
                "1\t:invoke\t:read\n1  \t:ok  \t:read  \t%d",
                " 1 :invoke :read nil\n 1 :ok :read %d\tslow",
                ":reader\t:invoke\t:read\tnil\n:reader\t:ok\t:read\t%d"
            })
    void no_line_of_text_that_tells_an_event_is_passed_over(String read) throws IOException {
        String before = "0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n0\t:invoke\t:read\tnil\n0\t:ok\t:read\t1\n";
        assertThat(told(before + read.formatted(1))).contains("  valid  3 operations");
        assertThat(told(before + read.formatted(2))).contains("  invalid  3 operations");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INFO  jepsen.util - ",
                "INFO [2031-02-03 04:05:06,789] jepsen worker 0 - jepsen.util ",
                "2031-02-03 04:05:06,789{GMT}\tINFO\t[jepsen worker 0] jepsen.print: "
            })
    void lines_out_of_a_log_are_a_history(String prefix) throws IOException {
        String log =
                "@0\t:invoke\t:write\t1\n@0\t:ok\t:write\t1\n@Waiting\n@0\t:invoke\t:read\tnil\n@0\t:ok\t:read\t2\n";
        assertThat(told(log.replace("@", prefix))).contains("  invalid  2 operations");
    }

    @Test
    void last_reads_that_differ_are_never_just_valid() throws IOException {
        String overlapping = events("ok broadcast 1") + """
            {:process 1 :type :invoke :f :read @}
            {:process 2 :type :invoke :f :read @}
            {:process 1 :type :ok :f :read :value [] @}
            {:process 2 :type :ok :f :read :value [1] @}
            """;
        String unmarked = overlapping.replace("@", "");
        assertThat(told(overlapping.replace("@", ":final? true"))).contains("  invalid  ", "missing from a final read");
        assertThat(told(unmarked)).contains("  unknown  ", "the last reads overlap and differ", "final-reads=every");
        assertThat(told(unmarked, "--model", "set-full", "-o", "final-reads=every"))
                .contains("  invalid  ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        :key        | 1 :key :a | nil :key :a | [1] :key :a | fail
        :key        | 1 :key :a | nil :key :a | [1] :key :a | info
        value-tuple | [:a 1]    | [:a nil]    | [:a [1]]    | fail
        value-tuple | [:a 1]    | [:a nil]    | [:a [1]]    | info
        """)
    void a_node_that_answers_no_final_read_is_missed_also_of_a_key(
            String keyBy, String added, String asked, String read, String outcome) throws IOException {
        String history = events("ok add %s; ok read %s > %s :node :n1; %s read %2$s > %2$s :node :n2"
                .formatted(added, asked, read, outcome));
        assertThat(told(history, "--model", "set-full", "--key-by", keyBy, "-o", "final-reads=every"))
                .contains("  unknown  ", "key :a: no final read of n2 was answered");
    }

    @Test
    void a_remark_is_told_with_valid_also_of_a_key() throws IOException {
        String behind = events("ok add [:a 1]; ok read [:a nil] > [:a []]")
                + events("ok read [:a nil] > [:a [1]]").replace(":process 0", ":process 1");
        assertThat(told(behind)).contains("  valid  ", "\n  key :a: final reads differ in 1 element (1)");
        assertThat(told(behind, "--json")).contains("\"remark\":\"key :a: final reads differ");
    }

    @Test
    void an_option_that_was_given_is_not_advised() throws IOException {
        assertThat(told(events("ok acquire :a; ok acquire :b"), "--model", "reentrant-mutex", "-o", "owner=value"))
                .contains("  invalid  ")
                .doesNotContain("hint");
    }

    @Test
    void where_nothing_was_stored_no_other_meaning_of_nil_is_advised() throws IOException {
        assertThat(told(events("fail write 1; ok read nil")))
                .contains("  unknown  ")
                .doesNotContain("hint");
    }

    @Test
    void keys_that_are_numbers_are_told_from_elements() throws IOException {
        assertThat(told(events(SKEW))).contains("read list 1 as [], appended 7 to list 2");
    }

    @Test
    void an_explanation_has_the_result_as_edn_and_never_replaces_the_history() throws IOException {
        told(events(SKEW), "--explain", folder.toString());
        assertThat(folder.resolve("history.json")).hasContent(events(SKEW));
        assertThat(folder.resolve("history-2.results.edn"))
                .content()
                .contains(":valid? false", ":anomaly-types [:G2-item]");
    }
}
