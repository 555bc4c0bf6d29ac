package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MonotonicCheckerTest {
    private static final MonotonicChecker CHECKER = new MonotonicChecker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 read; 0 ok 1; 0 read; 0 ok 1; 0 read; 0 ok 2          | valid   | valid
        0 read; 0 ok 2; 0 read; 0 ok 1                          | invalid | invalid
        0 read; 0 ok 2; 0 read; 0 ok; 0 read; 0 ok 1            | invalid | invalid
        0 read; 0 ok 2; 1 read; 1 ok 1; 1 read; 1 ok 2          | valid   | invalid
        0 read; 1 read; 0 ok 2; 1 ok 1; 1 read; 1 ok 2          | valid   | valid
        0 read; 0 ok 1.5; 0 read; 0 ok 2; 0 read; 0 ok 2.5M     | valid   | valid
        0 read; 0 ok 2.5M; 0 read; 0 ok 2                       | invalid | invalid
        0 inc; 0 ok 9; 0 read; 0 ok 1                           | unknown | unknown
        0 read; 0 ok 2; 0 read; 0 ok x                          | unknown | unknown
        """)
    void says_whether_reads_only_grow(String events, String verdict, String verdictAcrossProcesses) {
        assertThat(CHECKER.check(Calls.history(events)).word()).isEqualTo(verdict);
        assertThat(CHECKER.acrossProcesses().check(Calls.history(events)).word())
                .isEqualTo(verdictAcrossProcesses);
    }

    @Test
    void tells_what_was_read_before() {
        Invalid invalid = (Invalid) CHECKER.check(Calls.history("0 read; 0 ok 7; 0 read; 0 ok 5; 0 read; 0 ok 6"));
        assertThat(invalid.witness().toString()).isEqualTo("""
            process 0 read 5 after it had read 7, but the value must never decrease; 2 reads returned a decreased value
              process 0 read 7 at 0.001 s, and later process 0 read 5 at 0.003 s
              process 0 read 7 at 0.001 s, and later process 0 read 6 at 0.005 s\
            """);
        assertThat(CHECKER.check(Calls.history("0 read; 0 ok x")))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.UNREADABLE.because("process 0  read -> x: expected a number"));
    }

    @Test
    void agrees_with_a_look_at_all_pairs_of_reads() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < RandomCalls.SEEDS; seed++) {
            History history = new CarelessClock(seed).history();
            String verdict = CHECKER.check(history).word();
            seen.merge(verdict, 1, Integer::sum);
            assertThat(List.of(verdict, CHECKER.acrossProcesses().check(history).word()))
                    .as("seed %d %s", seed, history.events())
                    .isEqualTo(List.of(oracle(history, false), oracle(history, true)));
        }
        assertThat(seen).hasSize(3);
    }

    private static String oracle(History history, boolean everywhere) {
        List<Operation> reads = history.ok("read").stream()
                .filter(read -> read.result() != null)
                .toList();
        boolean followed = false;
        for (Operation first : reads) {
            for (Operation second : reads) {
                if (first.completedRank() < second.invokedRank()
                        && (everywhere || first.process().equals(second.process()))) {
                    followed = true;
                    if ((Long) Objects.requireNonNull(first.result())
                            > (Long) Objects.requireNonNull(second.result())) {
                        return "invalid";
                    }
                }
            }
        }
        return followed ? "valid" : "unknown";
    }

    private static final class CarelessClock extends RandomCalls {
        private long value;

        CarelessClock(long seed) {
            super(seed, 3, 12);
        }

        @Override
        Event call(int process) {
            return Event.invoke(process, random.nextInt(3) == 0 ? "tick" : "read", null);
        }

        @Override
        @Nullable
        Object happen(Event call) {
            value += random.nextInt(3);
            return random.nextInt(10) == 0 ? null : value - (random.nextInt(6) == 0 ? random.nextInt(4) : 0);
        }
    }
}
