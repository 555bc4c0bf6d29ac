package dev.faultline.compose.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.compose.yaml.YamlAppender.Entry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlAppenderTest {
    private static Optional<String> withNewEntry(String text) {
        return YamlAppender.append(text, List.of("a", "b"), List.of(Entry.of("new", "[1]")));
    }

    static Stream<Arguments> layouts() {
        return Stream.of(
                Arguments.of("a:\n  b:\n    x: 1\n  c: 2\n", "a:\n  b:\n    x: 1\n    new: [1]\n  c: 2\n"),
                Arguments.of(
                        "a:\n  b:\n    x: 1\n    # y: 2\n\n  # About c.\n  c: 2\n",
                        "a:\n  b:\n    x: 1\n    # y: 2\n    new: [1]\n\n  # About c.\n  c: 2\n"),
                Arguments.of("a:\n    b:\n        x: 1", "a:\n    b:\n        x: 1\n        new: [1]\n"),
                Arguments.of("a:\r\n  c: 2\r\nz: 3\r\n", "a:\r\n  c: 2\r\n  b:\r\n    new: [1]\r\nz: 3\r\n"),
                Arguments.of("a:\n  b:  # none yet\n  c: 2\n", "a:\n  b:  # none yet\n    new: [1]\n  c: 2\n"),
                Arguments.of("a:\n  b:\n    x: |\n      # text\n", "a:\n  b:\n    x: |\n      # text\n    new: [1]\n"),
                Arguments.of("z: 😀😀\na: {b: {x: 1}}  # mine\n", "z: 😀😀\na: {b: {new: [1], x: 1}}  # mine\n"),
                Arguments.of("a: {}\n", "a: {b: {new: [1]}}\n"),
                Arguments.of("z: 3\n", "z: 3\na:\n  b:\n    new: [1]\n"));
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void an_entry_is_inserted_in_the_style_of_its_mapping(String before, String after) {
        assertThat(withNewEntry(before)).contains(after);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "z: &z {x: 1}\na: {b: *z}\n",
                "z: &z {b: {x: 1}}\na: {<<: *z}\n",
                "a: {b: {new: 2}}\n",
                "a:\n  b: text\n"
            })
    void an_insertion_that_would_change_another_value_is_refused(String text) {
        assertThat(withNewEntry(text)).isEmpty();
    }

    @Test
    void a_comment_stays_on_one_line() {
        Entry entry = Entry.of("x", "1").below("Why.").followedBy("it said\nno: \u001b[0m");

        assertThat(YamlAppender.append("a: 0\n", List.of(), List.of(entry)))
                .contains("a: 0\n# Why.\nx: 1  # it said no:  [0m\n");
    }
}
