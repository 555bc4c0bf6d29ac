package dev.faultline.clients.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.history.Edn;
import dev.faultline.harness.operation.Completion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ValueKindsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ["0" 5]                  | ["0" "5"]                  | ["0" 5]
            [:add 5]                 | [:add "5"]                 | [:add 5]
            ["0" [5 6]]              | ["0" "6"]                  | ["0" 6]
            7                        | ["7" "8"]                  | [7 8]
            [[:append "x" 1]]        | [[:r "1" ["1" "2"]]]       | [[:r "1" [1 2]]]
            [[:append "1" 1] [:r "1" nil]] | [[:append "1" "1"] [:r "1" ["1"]]] | [[:append "1" 1] [:r "1" [1]]]
            ["0" "5"]                | ["0" "5"]                  | ["0" "5"]
            ["0" nil]                | ["0" "5"]                  | ["0" "5"]
            ["0" 5]                  | ["0" "05"]                 | ["0" "05"]
            """)
    void text_is_a_number_where_nothing_but_numbers_was_given(String given, String answered, String understood) {
        SentValueTypes kinds = new SentValueTypes();
        kinds.given(Edn.parse(given));

        assertThat(kinds.understood(Edn.parse(given), Completion.ok(Edn.parse(answered))))
                .isEqualTo(Completion.ok(Edn.parse(understood)));
    }
}
