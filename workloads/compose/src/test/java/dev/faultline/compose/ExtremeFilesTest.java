package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that would overflow the stack, fill the memory or be read for ever get one line. */
class ExtremeFilesTest {
    private static final String SERVICE = "services: {db: {image: db}}\n";

    @TempDir
    Path folder;

    private ComposeFile read(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), text);
        return ComposeFile.read(SourceFiles.of(file, "compose.yaml", Map.of()), Map.of());
    }

    private void assertRejected(String text, String message) {
        assertThatThrownBy(() -> read(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching(".{0,300}")
                .hasMessageContaining(message);
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.rangeClosed(1, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }

    @Test
    void deep_nesting_is_rejected_in_every_form() {
        String tooDeep = "nested more than 100 levels deep";
        assertRejected(
                SERVICE + "x-a: " + "[".repeat(20_000) + "]".repeat(20_000), "compose.yaml:2: settings are " + tooDeep);
        assertRejected(SERVICE + "x-a:\n" + "- ".repeat(20_000), tooDeep);
        assertRejected("x-0: &a0 []\n" + lines(5_000, n -> "x-%d: &a%d [*a%d]".formatted(n, n, n - 1)), tooDeep);
        assertRejected("x-0: &a0 {}\n" + lines(5_000, n -> "x-%d: &a%d {<<: *a%d}".formatted(n, n, n - 1)), tooDeep);
        assertRejected(
                SERVICE + "x-a: " + "${A:-".repeat(20_000) + "}".repeat(20_000),
                "compose.yaml:2: variables are " + tooDeep);
    }

    @Test
    void strings_that_multiply_are_rejected() throws IOException {
        assertRejected("x-a: &a " + "a".repeat(100_000) + "\nx-b: [" + "*a, ".repeat(1_000) + "]", "characters");

        Files.writeString(folder.resolve(".env"), "A=aa\n" + lines(64, n -> "A=$A$A"));
        assertRejected(SERVICE, "characters");
    }

    @Test
    void includes_that_multiply_or_never_end_are_rejected() throws IOException {
        for (int n = 0; n < 60; n++) {
            Files.writeString(folder.resolve(n + ".yaml"), "include: [%d.yaml, %<d.yaml]".formatted(n + 1));
        }
        Files.writeString(folder.resolve("60.yaml"), SERVICE);

        assertRejected("include: [0.yaml]", "included more than 50 levels deep");
        assertRejected("include: [30.yaml]", "read more than 2000 files");
        assertRejected("include: [compose.yaml]", "forms a cycle of includes");
        assertRejected("services: {a: {extends: {file: compose.yaml, service: a}}}", "forms a cycle, or");
    }

    @Test
    void dependencies_are_checked_once_each_and_their_chains_have_a_limit() throws IOException {
        String first = "services:\n  s0: {image: db}\n  t0: {image: db}\n";
        String both = "  s%1$d: &n%1$d {image: db, depends_on: [s%2$d, t%2$d]}\n  t%1$d: *n%1$d";

        assertThat(read(first + lines(60, n -> both.formatted(n, n - 1))).services())
                .hasSize(122);
        assertRejected(first + lines(120, n -> both.formatted(n, n - 1)), "chain of more than 100 services");
    }
}
