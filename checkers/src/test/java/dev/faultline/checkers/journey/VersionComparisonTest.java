package dev.faultline.checkers.journey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.journey.ExpectedReply.Difference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VersionComparisonTest {
    private static JourneyReply reply(Map<String, String> fields) {
        return JourneyReply.answered(200, "", fields, false, "");
    }

    private static VersionComparison compare(
            Map<String, String> old, Map<String, String> next, Map<String, String> actual) {
        return VersionComparison.of(
                ExpectedReply.agreedBy(List.of(reply(old))).orElseThrow(),
                ExpectedReply.agreedBy(List.of(reply(next))).orElseThrow(),
                reply(actual));
    }

    @Test
    void eachFieldMayMatchEitherVersion() {
        VersionComparison comparison = compare(
                Map.of("$.a", "1", "$.b", "1", "$.c", "1"),
                Map.of("$.a", "2", "$.b", "2", "$.c", "2"),
                Map.of("$.a", "1", "$.b", "2", "$.c", "3"));

        assertThat(comparison.wrong()).containsExactly(new Difference("$.c", "1", "3"));
    }

    @Test
    void aFieldOfNeitherVersionAndAnAddedFieldAreExtra() {
        VersionComparison comparison = compare(
                Map.of("$.a", "1"),
                Map.of("$.a", "1", "$.kind", "2"),
                Map.of("$.a", "1", "$.kind", "1", "$.legacy", "true"));

        assertThat(comparison.wrong()).isEmpty();
        assertThat(comparison.extra()).extracting(Difference::field).containsExactly("$.kind", "$.legacy");
    }

    @Test
    void aRenamedFieldMustKeepItsValueUnderOneOfItsNames() {
        Map<String, String> old = Map.of("$.title", "\"tea\"");
        Map<String, String> next = Map.of("$.name", "\"tea\"");

        assertThat(compare(old, next, old).wrong()).isEmpty();
        assertThat(compare(old, next, next).wrong()).isEmpty();
        assertThat(compare(old, next, Map.of("$.name", "null")).wrong()).hasSize(1);
        assertThat(compare(old, next, Map.of()).wrong()).hasSize(1);
    }

    @Test
    void aFieldThatReplacesAnotherMustNotHaveAThirdValue() {
        assertThat(compare(Map.of("$.euros", "3"), Map.of("$.cents", "300"), Map.of("$.cents", "3"))
                        .wrong())
                .containsExactly(new Difference("$.cents", "300", "3"));
    }

    @Test
    void anEmptyFieldInThePlaceOfAnotherMayLackItsBackfill() {
        VersionComparison comparison =
                compare(Map.of("$.cents", "300"), Map.of("$.euros", "3.0"), Map.of("$.euros", "null"));

        assertThat(comparison.unfilled()).containsExactly(new Difference("$.euros", "3.0", "null"));
    }

    @Test
    void aLineWithNewWordsMustKeepItsNumbers() {
        Map<String, String> old = Map.of("text \"3.00 EUR\"", "1");
        Map<String, String> next = Map.of("text \"Price: 3.00\"", "1");

        assertThat(compare(old, next, Map.of("text \"Price: 300.00\"", "1")).wrong())
                .hasSize(1);
        assertThat(compare(old, next, next).wrong()).isEmpty();
    }
}
