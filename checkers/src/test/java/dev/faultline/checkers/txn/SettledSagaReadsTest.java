package dev.faultline.checkers.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Edn;
import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettledSagaReadsTest {
    /** After one transfer, a map is the result of a read and a list that of {@code running}. A slash begins the next node. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {0 7 1 10}; {0 7 1 13}; []; {0 7 1 13} | 1 of 3 reads showed an intermediate state
            {0 7 1 10}; []; {0 7 1 10}             | Invalid
            {0 7 1 10}; [4]; {0 7 1 10}            | 1 saga was still running
            {0 7 1 13}; []; {0 4 1 13}             | the final balances are unknown
            []; {0 7 1 10}; {0 7 1 10}             | the final balances are unknown
            {0 7 1 13}; {0 7 1 13}                 | the final balances are unknown
            {0 7 1 13}; []; {0 7 1 13} / {0 7 1 8}; []; {0 7 1 3}   | the final balances of n2 are unknown
            {0 7 1 13}; []; {0 7 1 13} / {0 7 1 3}; {0 7 1 3}       | the final balances of n2 are unknown
            {0 7 1 13}; []; {0 7 1 13} / {0 7 1 10}; []; {0 7 1 13} | Valid
            """)
    void only_balances_that_stay_the_same_while_no_saga_runs_are_checked(String results, String finding) {
        Object transfer = Edn.parse("{:from 0 :to 1 :amount 3}");
        List<Event> events =
                new ArrayList<>(List.of(Event.invoke(0, "transfer", transfer), Event.ok(0, "transfer", transfer)));
        int number = 0;
        for (String ofNode : results.split(" / ", -1)) {
            String node = "n" + ++number;
            for (String result : ofNode.split("; ", -1)) {
                String function = result.startsWith("[") ? "running" : "read";
                events.add(Event.invoke(0, function, null).with("node", node));
                events.add(Event.ok(0, function, Edn.parse(result)).with("node", node));
            }
        }

        assertThat(new BankChecker(2, 10).sagas(true).find(History.of(events)).toString())
                .contains(finding);
    }
}
