package dev.faultline.checkers.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.verdict.Unknown;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NothingStoredTest {
    /** An update, and then a read by another client. */
    private static History history(String function, String update, String asked, String found) {
        String read = function.equals("txn") ? "txn" : "read";
        return History.of(
                Event.invoke(0, function, Edn.parse(update)),
                Event.ok(0, function, Edn.parse(update)),
                Event.invoke(1, read, Edn.parse(asked)),
                Event.ok(1, read, Edn.parse(found)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rw-register |            |   | txn   | [[:w :x 1]]                  | [[:r :x nil]] | [[:r :x nil]] | [[:r :x 1]]
            rw-register |            | 7 | txn   | [[:w :x 1] [:r :x 1]]        | [[:r :x nil]] | [[:r :x 7]]   | [[:r :x 1]]
            list-append |            |   | txn   | [[:append :x 1] [:r :x [1]]] | [[:r :x nil]] | [[:r :x []]]  | [[:r :x [1]]]
            counter     | sequential |   | add   | 1                            | nil           | 0             | 1
            counter     | sequential | 5 | add   | -5                           | nil           | 5             | 0
            set         | sequential |   | add   | 1                            | nil           | #{}           | #{1}
            register    | sequential | 7 | write | 0                            | nil           | 7             | 0
            """)
    void aHistoryIsValidOnlyIfAReadShowsAnUpdate(
            String model,
            @Nullable String level,
            @Nullable String initial,
            String function,
            String update,
            String asked,
            String nothing,
            String something) {
        ModelCheck check = ModelCheck.builder()
                .model(model)
                .consistency(level)
                .initial(initial)
                .build();
        assertThat(check.check(history(function, update, asked, nothing)))
                .isInstanceOfSatisfying(
                        Unknown.class,
                        unknown -> assertThat(unknown.cause()).contains("does not show that anything was stored"));
        assertThat(check.check(history(function, update, asked, something)).word())
                .isEqualTo("valid");
    }

    @Test
    void countersThatWereReadOnlyBeforeTheirUpdatesAreUnknown() {
        History history = History.of(
                Event.invoke(1, "read", Edn.parse("[:k nil]")),
                Event.ok(1, "read", List.of(Edn.parse(":k"), 0L)),
                Event.invoke(0, "add", Edn.parse("[:k 1]")),
                Event.ok(0, "add", Edn.parse("[:k 1]")));
        for (String model : List.of("counter", "counter-bounds")) {
            ModelCheck check =
                    ModelCheck.builder().model(model).keyBy(KeyBy.VALUE_TUPLE).build();
            assertThat(check.check(history).word()).isEqualTo("unknown");
        }
    }

    @Test
    void anEmptyTransactionShowsNothingEither() {
        List<Event> events = new ArrayList<>(
                history("txn", "[[:w :x 1]]", "[[:r :x nil]]", "[[:r :x nil]]").events());
        events.add(Event.invoke(2, "txn", List.of()));
        events.add(Event.ok(2, "txn", List.of()));
        assertThat(ModelCheck.of("rw-register").check(History.of(events)).word())
                .isEqualTo("unknown");
    }

    @Test
    void concurrentWriteSkewStillSatisfiesSnapshotIsolation() {
        Object first = Edn.parse("[[:r :x nil] [:w :y 1]]");
        Object second = Edn.parse("[[:r :y nil] [:w :x 1]]");
        History history = History.of(
                Event.invoke(0, "txn", first),
                Event.invoke(1, "txn", second),
                Event.ok(0, "txn", first),
                Event.ok(1, "txn", second));
        ModelCheck check = ModelCheck.builder()
                .model("rw-register")
                .consistency("snapshot-isolation")
                .build();
        assertThat(check.check(history).word()).isEqualTo("valid");
    }
}
