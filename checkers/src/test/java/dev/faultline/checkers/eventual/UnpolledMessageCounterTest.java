package dev.faultline.checkers.eventual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Unknown;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages at the end of a log that were acknowledged and never polled. */
class UnpolledMessageCounterTest {
    private static final String START = "0 send [:a 1] > [:a [0 1]]; 1 poll nil > {:a [[0 1]]}; ";
    private static final String SECOND = "0 send [:a 2] > [:a [1 2]]";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SECOND; 1 poll nil > {}                                      | unknown
        SECOND; 1 poll nil > {:a []}                                 | unknown
        SECOND; 1 poll nil > {:a [[1 2]]}; 1 poll nil > {}           | valid
        1 poll nil > {}; SECOND                                      | remark
        SECOND; 2 assign [:a :b] > nil; 2 poll nil > {}              | unknown
        SECOND; 2 assign [:b] > nil; 2 poll nil > {}                 | remark
        SECOND; 1 poll nil > {}; 3 read [:a] > {:a [[0 1] [1 2]]}    | valid
        SECOND; 1 poll nil > {}; 3 read [:a] > {:a [[0 1]]}          | invalid
        """)
    void an_empty_last_poll_after_the_acknowledgement_leaves_the_verdict_open(String calls, String expected) {
        assertThat(result(history(START + calls.replace("SECOND", SECOND)))).isEqualTo(expected);
    }

    @Test
    void the_cause_names_the_messages() {
        assertThat(new LogChecker().check(history(START + SECOND + "; 1 poll nil > {}")))
                .isEqualTo(new Unknown("unseen: 1 of 2 acknowledged messages was never polled, though a consumer's last"
                        + " poll began later and came back empty: 2 of key \"a\""));
    }

    @Test
    void agrees_with_the_oracle_on_thousands_of_small_histories() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            StringBuilder calls = new StringBuilder(START + "2 poll nil > {:a [[0 1]]}");
            int sent = 1;
            int[] polled = {0, 1, 1};
            for (int left = random.nextInt(8); left > 0; left--) {
                int process = random.nextInt(3);
                if (process == 0) {
                    calls.append("; 0 send [:a " + (sent + 1) + "] > [:a [" + sent + " " + (sent + 1) + "]]");
                    sent++;
                } else if (polled[process] < sent && random.nextBoolean()) {
                    int offset = polled[process]++;
                    calls.append("; " + process + " poll nil > {:a [[" + offset + " " + (offset + 1) + "]]}");
                } else {
                    calls.append("; " + process + " poll nil > {}");
                }
            }
            History history = history(calls.toString());
            String expected = oracle(history, Math.max(polled[1], polled[2]));
            assertThat(result(history)).as(calls.toString()).isEqualTo(expected);
            seen.merge(expected, 1, Integer::sum);
        }
        assertThat(seen).containsOnlyKeys("valid", "remark", "unknown");
    }

    private static String oracle(History history, int polled) {
        List<Operation> unseen = history.ok("send").stream().skip(polled).toList();
        List<Operation> polls = history.ok("poll");
        for (Operation poll : polls) {
            boolean last = polls.stream()
                    .noneMatch(other ->
                            other.process().equals(poll.process()) && other.invokedRank() > poll.invokedRank());
            if (last
                    && Objects.equals(poll.result(), Map.of())
                    && unseen.stream().anyMatch(send -> send.completedRank() < poll.invokedRank())) {
                return "unknown";
            }
        }
        return unseen.isEmpty() ? "valid" : "remark";
    }

    private static String result(History history) {
        Finding finding = new LogChecker().find(history);
        return finding.details().containsKey(Finding.REMARK)
                ? "remark"
                : finding.verdict().word();
    }

    /** Calls one after another, each as {@code process function argument > result}. */
    private static History history(String calls) {
        List<Event> events = new ArrayList<>();
        for (String call : calls.split(";", -1)) {
            String[] words = call.strip().split(" ", 3);
            String[] values = words[2].split(" > ", 2);
            events.add(Event.invoke(Long.parseLong(words[0]), words[1], Edn.parse(values[0])));
            events.add(Event.ok(Long.parseLong(words[0]), words[1], Edn.parse(values[1])));
        }
        return History.of(events);
    }
}
