package dev.faultline.checkers.collections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Unknown;
import dev.faultline.checkers.verdict.Witness;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UniqueIdsCheckerTest {
    private static final UniqueIdsChecker CHECKER = new UniqueIdsChecker();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 generate; 0 ok 1; 0 generate; 0 ok 2                          | valid
        0 generate; 0 ok 1; 1 generate; 1 ok 1                          | invalid
        0 next; 0 ok "a"; 1 next; 1 ok "b"                              | valid
        0 next; 0 ok "a"; 1 next; 1 ok "a"                              | invalid
        0 generate; 0 ok 1; 1 generate; 1 info 1; 1 generate; 1 fail 1  | unknown
        0 generate; 0 ok; 1 generate; 1 ok                              | unknown
        0 generate; 0 ok 1; 0 other; 0 ok 2                             | unknown
        """)
    void says_whether_all_ids_differ(String events, String verdict) {
        assertThat(CHECKER.check(Calls.history(events)).word()).isEqualTo(verdict);
    }

    @Test
    void names_an_id_that_was_given_twice_with_both_who_got_it() {
        History history =
                Calls.history("0 generate; 0 ok 7; 1 generate; 1 ok 5; 1 generate; 2 generate; 1 ok 7; 2 ok 9");
        Finding finding = CHECKER.find(history);
        Witness witness = ((Invalid) finding.verdict()).witness();
        assertThat(witness.toString()).isEqualTo("""
            id 7 was issued twice
              process 0 got 7 at 0.001 s, and process 1 got it too at 0.006 s\
            """);
        assertThat(witness.cited())
                .extracting(cited -> cited.operation().process().toString())
                .containsExactly("0", "1");
        assertThat(finding.details()).containsEntry("given", 4).containsEntry("range", "5 to 9");
    }

    @Test
    void says_which_function_was_expected() {
        assertThat(CHECKER.check(Calls.history("0 generate; 0 ok 1; 0 other; 0 ok 2")))
                .usingRecursiveComparison()
                .isEqualTo(Unknown.Kind.UNREADABLE.because(
                        "process 0  other -> 2: expected generate as before, because one function must issue all ids"));
    }

    @Test
    void agrees_with_a_look_at_all_pairs_of_answers() {
        Map<String, Integer> seen = new TreeMap<>();
        for (long seed = 0; seed < RandomCalls.SEEDS; seed++) {
            History history = new CarelessGenerator(seed).history();
            List<Operation> answers = history.ok("generate").stream()
                    .filter(answer -> answer.result() != null)
                    .toList();
            boolean twice = answers.stream()
                    .anyMatch(a -> answers.stream()
                            .anyMatch(
                                    b -> a.invokedRank() != b.invokedRank() && Objects.equals(a.result(), b.result())));
            String verdict = CHECKER.check(history).word();
            seen.merge(verdict, 1, Integer::sum);
            assertThat(verdict)
                    .as("seed %d %s", seed, history.events())
                    .isEqualTo(twice ? "invalid" : answers.size() < 2 ? "unknown" : "valid");
        }
        assertThat(seen).hasSize(3);
    }

    private static final class CarelessGenerator extends RandomCalls {
        CarelessGenerator(long seed) {
            super(seed, 3, 2 + (int) (seed % 12));
        }

        @Override
        Event call(int process) {
            return Event.invoke(process, "generate", null);
        }

        @Override
        @Nullable
        Object happen(Event call) {
            return random.nextInt(20) == 0 ? null : random.nextInt(30);
        }
    }
}
