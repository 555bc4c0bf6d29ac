package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Cited;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LongForkCheckerTest {
    private static final LongForkChecker CHECKER = new LongForkChecker();
    private static final String WRITES = "0 write [[:w x 1]]; 1 write [[:w y 1]]; 0 ok; 1 ok; ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 read [[:r x nil] [:r y nil]]; 3 ok [[:r x nil] [:r y 1]]         | invalid
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 read [[:r y nil] [:r x nil]]; 3 ok [[:r y 1] [:r x nil]]         | invalid
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 read [[:r x nil] [:r y nil]]; 3 ok [[:r x 1] [:r y 1]]           | valid
        2 txn [["r" x nil] ["r" y nil]]; 2 ok [["r" x 1] ["r" y nil]]; 3 txn [["r" x nil] ["r" y nil] ["r" z nil]]; 3 ok [["r" x nil] ["r" y 1] ["r" z nil]] | invalid
        2 txn [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 txn [[:r x nil] [:r y nil] [:r z nil]]; 3 ok [[:r x nil] [:r y nil] [:r z nil]] | valid
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 read [[:r x nil] [:r y nil]]; 3 info [[:r x nil] [:r y 1]]       | unknown
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]]; 3 read [[:r x nil] [:r z nil]]; 3 ok [[:r x nil] [:r z nil]]       | unknown
        2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y 2]]; 3 read [[:r x nil] [:r y nil]]; 3 ok [[:r x 1] [:r y 1]]             | unknown
        2 write [[:w x 2]]; 2 ok                                                                                                       | unknown
        2 write 5; 2 ok                                                                                                                | unknown
        """)
    void says_whether_time_forked(String events, String verdict) {
        assertThat(CHECKER.check(Calls.history(WRITES + events)).word()).isEqualTo(verdict);
    }

    @Test
    void tells_which_read_saw_what_first() {
        Invalid invalid = (Invalid)
                CHECKER.check(Calls.history(WRITES + "2 read [[:r x nil] [:r y nil]]; 2 ok [[:r x 1] [:r y nil]];"
                        + "3 read [[:r x nil] [:r y nil]]; 3 ok [[:r x nil] [:r y 1]]"));
        assertThat(invalid.witness().summary())
                .isEqualTo(
                        "process 2 saw the write of x but not of y, while process 3 saw the write of y but not of x");
        assertThat(invalid.witness().cited())
                .extracting(Cited::role)
                .containsExactly("saw x and not y", "saw y and not x", "wrote x", "wrote y");
        assertThat(CHECKER.check(Calls.history("0 write [[:w x 1]]; 0 ok; 0 write [[:w x 2]]; 0 ok")))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.UNREADABLE.because(
                        "process 0  write [[:w x 2]]: expected each key to be written once, but process 0"
                                + "  write [[:w x 1]] writes it too"));
    }

    @Test
    void agrees_with_a_look_at_all_pairs_of_reads_and_keys() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < RandomCalls.SEEDS; seed++) {
            History history = new CarelessKeys(seed).history();
            String verdict = CHECKER.check(history).word();
            seen.merge(verdict, 1, Integer::sum);
            assertThat(verdict).as("seed %d %s", seed, history.events()).isEqualTo(oracle(history));
        }
        assertThat(seen).hasSize(3);
    }

    private static String oracle(History history) {
        List<Map<Object, Boolean>> reads =
                history.ok("read").stream().map(LongForkCheckerTest::seen).toList();
        boolean comparable = false;
        for (int first = 0; first < reads.size(); first++) {
            for (int second = first + 1; second < reads.size(); second++) {
                Map<Object, Boolean> a = reads.get(first);
                Map<Object, Boolean> b = reads.get(second);
                List<Object> common = a.keySet().stream().filter(b::containsKey).toList();
                comparable |= common.size() > 1;
                if (common.stream().anyMatch(key -> a.get(key) && !b.get(key))
                        && common.stream().anyMatch(key -> !a.get(key) && b.get(key))) {
                    return "invalid";
                }
            }
        }
        return comparable ? "valid" : "unknown";
    }

    /** Which keys a read saw written. */
    static Map<Object, Boolean> seen(Operation read) {
        Map<Object, Boolean> seen = new HashMap<>();
        for (Object step : (List<?>) Objects.requireNonNull(read.result())) {
            List<? extends @Nullable Object> parts = (List<?>) step;
            seen.put(Objects.requireNonNull(parts.get(1)), parts.get(2) != null);
        }
        return seen;
    }
}
