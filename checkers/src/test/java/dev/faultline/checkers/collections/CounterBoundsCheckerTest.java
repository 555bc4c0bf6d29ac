package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterBoundsCheckerTest {
    private static final CounterBoundsChecker CHECKER = new CounterBoundsChecker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 add 2; 0 ok; 1 read; 1 ok 2                           | valid
        0 add 2; 0 ok; 1 read; 1 ok 0                           | invalid
        0 add 2; 0 ok; 1 read; 1 ok 3                           | invalid
        0 add 2; 1 read; 1 ok 0; 1 read; 1 ok 2                 | valid
        0 add 2; 0 info; 1 read; 1 ok 0; 1 read; 1 ok 2         | valid
        0 add 2; 0 fail; 1 read; 1 ok 2                         | invalid
        0 add 2; 0 ok; 0 add -3; 0 info; 1 read; 1 ok -1        | valid
        0 add 2; 0 ok; 0 add -3; 0 info; 1 read; 1 ok -2        | invalid
        0 increment; 0 ok; 0 decrement 3; 0 ok; 1 read; 1 ok -2 | valid
        0 increment; 0 ok; 0 decrement 3; 0 ok; 1 read; 1 ok -3 | invalid
        0 add 2; 0 ok; 1 read; 1 ok                             | unknown
        0 add a; 0 ok; 1 read; 1 ok 1                           | unknown
        0 add 1; 0 ok; 1 read; 1 ok a                           | unknown
        0 write 1; 0 ok                                         | unknown
        """)
    void says_whether_reads_are_possible(String events, String verdict) {
        assertThat(CHECKER.check(Calls.history(events)).word()).isEqualTo(verdict);
    }

    @Test
    void tells_the_first_wrong_read_with_its_bounds_and_why() {
        Finding finding = CHECKER.find(Calls.history(
                "0 add 5; 0 ok; 1 add 2; 2 add -1; 2 info; 0 read; 0 ok 3; 1 ok; 0 read; 0 ok 9; 0 read; 0 ok 6"));
        assertThat(((Invalid) finding.verdict()).witness().toString()).isEqualTo("""
            process 0 read 3, but it had to be between 4 and 7; 2 of 3 reads are wrong
              the updates acknowledged before the read began at 0.005 s add up to 5
              updates in progress or of unknown outcome could have changed that by -1 to 2\
            """);
        assertThat(finding.details())
                .containsEntry("acknowledged sum", 7L)
                .containsEntry("least in the end", 6L)
                .containsEntry("most in the end", 7L)
                .containsEntry(
                        "first wrong reads",
                        List.of(
                                "process 0 read 3, but it had to be between 4 and 7",
                                "process 0 read 9, but it had to be between 6 and 7"));
    }

    @Test
    void a_counter_may_begin_anywhere() {
        History history = Calls.history("0 read; 0 ok 10; 0 decrement; 0 ok; 0 read; 0 ok 9");
        assertThat(CHECKER.startingAt(10).check(history).word()).isEqualTo("valid");
        assertThat(CHECKER.startingAt(-10).check(history).word()).isEqualTo("invalid");
        assertThat(CHECKER.startingAt(Long.MIN_VALUE).check(history))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.UNREADABLE.because("the sum of the additions does not fit in 64 bits"));
    }

    @Test
    void agrees_with_all_sums_of_what_may_have_happened() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < RandomCalls.SEEDS; seed++) {
            History history = new CarelessCounter(seed).history();
            String verdict = CHECKER.check(history).word();
            seen.merge(verdict, 1, Integer::sum);
            assertThat(verdict).as("seed %d %s", seed, history.events()).isEqualTo(oracle(history));
        }
        assertThat(seen).hasSize(3);
    }

    @Test
    void final_reads_agree_with_the_oracle_on_thousands_of_small_histories() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < RandomCalls.SEEDS; seed++) {
            Random random = new Random(seed);
            List<Event> events = new ArrayList<>();
            Set<Long> sums = new HashSet<>(Set.of(0L));
            for (int process = random.nextInt(9); process > 0; process--) {
                long amount = (random.nextInt(7) - 3L) * (1 + seed % 3);
                int end = random.nextInt(4);
                events.add(Event.invoke(process, "add", amount));
                events.add(
                        end == 0
                                ? Event.ok(process, "add", amount)
                                : end == 1 ? Event.fail(process, "add", amount) : Event.info(process, "add", amount));
                Set<Long> added = sums.stream().map(sum -> sum + amount).collect(Collectors.toSet());
                if (end == 0) {
                    sums.clear();
                }
                sums.addAll(end == 1 ? Set.of() : added);
                events.addAll(List.of(Event.invoke(0, "read", null), Event.ok(0, "read", 99)));
            }
            long value = random.nextInt(13) - 6;
            boolean marked = random.nextInt(10) > 0;
            events.addAll(List.of(Event.invoke(0, "read", null).with("final?", marked), Event.ok(0, "read", value)));
            String expected = !marked ? "unknown" : sums.contains(value) ? "valid" : "invalid";
            assertThat(new CounterBoundsChecker()
                            .finalReadsOnly()
                            .check(History.of(events))
                            .word())
                    .as("seed %d %s", seed, events)
                    .isEqualTo(expected);
            seen.merge(expected, 1, Integer::sum);
        }
        assertThat(seen).hasSize(3);
    }

    private static String oracle(History history) {
        List<Operation> reads = history.ok("read").stream()
                .filter(read -> read.result() != null)
                .toList();
        return reads.isEmpty()
                ? "unknown"
                : reads.stream().allMatch(read -> isPossible(history, read)) ? "valid" : "invalid";
    }

    private static boolean isPossible(History history, Operation read) {
        long sure = 0;
        List<Long> open = new java.util.ArrayList<>();
        for (Operation change : history.operations()) {
            if (change.function().equals("read")
                    || change.outcome() == Outcome.FAIL
                    || change.invokedRank() > read.completedRank()) {
                continue;
            }
            long amount = change.function().equals("decrement") ? -1 : (Long) Objects.requireNonNull(change.argument());
            if (change.completedRank() < read.invokedRank()) {
                sure += amount;
            } else {
                open.add(amount);
            }
        }
        long least = Long.MAX_VALUE;
        long most = Long.MIN_VALUE;
        for (int chosen = 0; chosen < 1 << open.size(); chosen++) {
            long sum = sure;
            for (int i = 0; i < open.size(); i++) {
                sum += (chosen >> i & 1) * open.get(i);
            }
            least = Math.min(least, sum);
            most = Math.max(most, sum);
        }
        long value = (Long) Objects.requireNonNull(read.result());
        return least <= value && value <= most;
    }

    private static final class CarelessCounter extends RandomCalls {
        private long value;

        CarelessCounter(long seed) {
            super(seed, 3, 16);
        }

        @Override
        Event call(int process) {
            return switch (random.nextInt(3)) {
                case 0 -> Event.invoke(process, "add", random.nextInt(9) - 4);
                case 1 -> Event.invoke(process, "decrement", null);
                default -> Event.invoke(process, "read", null);
            };
        }

        @Override
        @Nullable
        Object happen(Event call) {
            if (call.function().equals("read")) {
                return random.nextInt(20) == 0 ? null : value + (random.nextInt(10) == 0 ? random.nextInt(5) - 2 : 0);
            }
            if (random.nextInt(20) > 0) {
                value += call.function().equals("decrement") ? -1 : (Long) Objects.requireNonNull(call.value());
            }
            return call.value();
        }
    }
}
