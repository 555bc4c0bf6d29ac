package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the collected files in the shapes that public recorders write, where that collection is present. */
class PublicHistoriesTest {
    private static final Path HISTORIES = Path.of("..", "..", "..", "shared", "cases", "public", "histories");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            two-wrapped-lists.json                               | 1   | 4 operations
            ignored-committed.jsonl --model rw-register          | 1   | G1a
            unread-timeouts.jsonl --model multi-register         | 0   | 33 operations
            watch-key-from-before.edn --model watch              | 1   | if the store was not empty
            watch-prefix.edn --model watch                       | 1   | record its key as {:prefix "/pods/"}
            watch-calls.jsonl --model watch                      | 1   | "reliable" is broken
            time-not-understood.jsonl                            | 1   | had completed at 3.000 s
            capital-functions.jsonl                              | 1   | not linearizable
            status-codes.jsonl                                   | 254 | --status NAME=STATUS
            status-codes.jsonl --status 0=ok --status 4=info     | 0   | 3 operations
            transaction-without-op.jsonl --model rw-register     | 1   | G1a
            huge-exponent.jsonl                                  | 1   | not linearizable
            long-header.csv                                      | 1   | not linearizable
            long-number.csv                                      | 254 | at most 1000 digits
            millisecond-events.jsonl                             | 1   | 4.000 .. 4.200 s
            control-characters.jsonl                             | 2   | \\u001b[2jread\\u000aother.jsonl
            """)
    void eachFileGetsItsRightResult(String command, int code, String text) {
        assumeTrue(
                Files.isDirectory(HISTORIES),
                "skipped: no recorded histories at "
                        + HISTORIES.toAbsolutePath().normalize());
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.set(0, HISTORIES.resolve(words.get(0)).toString());
        words.add(0, "check");
        Terminal.Ended ended = Terminal.run(words.toArray(String[]::new));
        assertThat(String.join("\n", ended.out()) + String.join("\n", ended.err()))
                .contains(text);
        assertThat(ended.code()).isEqualTo(code);
    }
}
