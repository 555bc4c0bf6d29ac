package dev.faultline.checkers.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.checkers.Scale;
import dev.faultline.checkers.catalog.ModelCheck;
import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.checkers.verdict.Invalid;
import dev.faultline.checkers.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RangeCheckerTest {
    private static final String SKEW = "[[:values [0 5] []] [:insert 1 7]]; [[:values [5 9] []] [:insert 2 3]];"
            + " [[:keys [0 9] [[1 7] [2 3]]]]";

    /** Transactions one after the other, separated by semicolons; one that begins with ! fails. */
    private static History history(String script) {
        List<Event> events = new ArrayList<>();
        for (String text : script.split("; ", -1)) {
            Object steps = Edn.parse(text.replace("!", ""));
            int client = events.size();
            events.add(Event.invoke(client, "txn", steps));
            events.add(text.startsWith("!") ? Event.fail(client, "txn", steps) : Event.ok(client, "txn", steps));
        }
        return History.of(events);
    }

    private static Verdict check(String level, History history) {
        return new RangeChecker(Isolation.named(level).orElseThrow()).check(history);
    }

    @Test
    void write_skew_on_predicates_is_a_phantom_that_repeatable_read_and_snapshot_isolation_allow() {
        Finding found = ModelCheck.builder().build().find(history(SKEW));
        Map<?, ?> result = (Map<?, ?>) found.details().get("result");

        assertThat(found.verdict().toString())
                .contains(
                        "G2 (phantom write skew)",
                        "query 0 <= value < 5 missed row 2 (value 3)",
                        "still satisfies the weaker snapshot-isolation");
        assertThat(result.get("not")).isEqualTo(List.of("serializable"));
        assertThat(check("snapshot-isolation", history(SKEW))).isEqualTo(Verdict.valid());
        assertThat(check("repeatable-read", history(SKEW))).isEqualTo(Verdict.valid());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            snapshot-isolation  | [[:insert 1 1]]; [[:keys [0 9] []] [:keys [0 9] [[1 1]]]] | G-single (phantom read skew)
            strict-serializable | [[:insert 1 1]]; [[:keys [0 9] []]]                       | G-single-realtime (phantom stale read)
            serializable        | [[:insert 1 1]]; [[:keys [0 9] []]]                       | no query returned a row
            read-committed      | ![[:insert 1 1]]; [[:keys [0 9] [[1 1]]]]                 | G1a
            read-committed      | [[:insert 1 1]]; [[:keys [0 1] [[1 1]]]]                  | does not match it
            read-committed      | [[:insert 1 1]]; [[:keys [0 9] [[1 2]]]]                  | no transaction inserted
            read-committed      | [[:insert 1 1]]; [[:keys [0 9] [[1 1] [1 1]]]]            | returned row 1 twice
            serializable        | [[:insert 1 1] [:keys [0 9] []]]                          | the same transaction had inserted
            serializable        | [[:insert 1 1]]; [[:insert 1 2]]                          | inserted more than once
            serializable        | [[:r 1 1]]                                                | expected a step insert, keys or values
            """)
    void each_anomaly_is_named(String level, String script, String verdict) {
        assertThat(check(level, history(script)).toString()).contains(verdict);
    }

    @Test
    void a_level_that_cannot_be_checked_is_rejected() {
        assertThatThrownBy(() -> new RangeChecker(Isolation.PREFIX)).hasMessageContaining("snapshot-isolation");
    }

    @Test
    void it_agrees_with_a_search_over_all_orders_and_snapshots() {
        Map<String, Integer> violations = new TreeMap<>();
        int histories = Scale.of(5_000);
        for (int seed = 0; seed < histories; seed++) {
            RangeOracle oracle = new RangeOracle(new Random(seed));
            for (String level : RangeChecker.levels()) {
                boolean invalid = !oracle.satisfies(Isolation.named(level).orElseThrow());
                Verdict verdict = check(level, oracle.history());

                assertThat(verdict instanceof Invalid)
                        .as("seed %d, %s: %s", seed, level, verdict)
                        .isEqualTo(invalid);
                violations.merge(level, invalid ? 1 : 0, Integer::sum);
            }
        }
        assertThat(violations.values()).allMatch(count -> count > histories / 100 && count < histories * 9 / 10);
        assertThat(violations.get("serializable")).isGreaterThan(violations.get("snapshot-isolation"));
    }
}
