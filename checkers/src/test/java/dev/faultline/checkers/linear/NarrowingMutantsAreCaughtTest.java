package dev.faultline.checkers.linear;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.checkers.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What keeps a part of a history as possible as the whole, broken one at a time in the source, is caught by brute force. */
class NarrowingMutantsAreCaughtTest {
    private static final int HISTORIES = 60_000;

    /** Where the search begins for the mutants that few histories catch. It wraps around, so a stale entry only costs time. */
    private static final Map<String, Long> KNOWN_SEEDS = Map.of(
            "of alike ones as many stay as there are completions", 34884L,
            "a write overwrites for a window only if it completed before the window began", 15069L,
            "only a write overwrites", 13278L,
            "a write overwrites only what completed before it began", 2022L,
            "what completed before a window needs nothing", 5530L,
            "earlier writes of a value that is needed are in a clash", 6194L);

    @TempDir
    Path classes;

    /**
     * A change of the source that breaks a rule.
     *
     * @param oracle of {@link TurnsOracle}, by name
     * @param original text that occurs exactly once in the file
     */
    private record Mutant(String rule, String oracle, String file, String original, String replacement) {
        @Override
        public String toString() {
            return rule;
        }
    }

    private static Mutant part(String rule, String oracle, String original, String replacement) {
        return new Mutant(rule, oracle, "HistoryRelaxations", original, replacement);
    }

    static List<Mutant> mutants() {
        return List.of(
                part(
                        "who puts what a completion needs stays",
                        "registers",
                        "want(whole.needed[op], wanted, fresh);",
                        ""),
                part(
                        "who puts what a putter needs stays",
                        "cas registers",
                        "want(open.needed[op], wanted, fresh);",
                        ""),
                part(
                        "all kinds of operations that put a value stay",
                        "cas registers",
                        "op = otherPutter[op]",
                        "op = NONE"),
                part(
                        "of alike ones as many stay as there are completions",
                        "crashing",
                        "ofKind[alike[op]]++ < count",
                        "ofKind[alike[op]]++ < 1"),
                part("alike are those that need and put the same", "cas registers", "first ? fresh : known", "0"),
                part(
                        "a write overwrites for a window only if it completed before the window began",
                        "registers",
                        "completed[write] > invoked[first]",
                        "completed[write] >= window.from"),
                part("only a write overwrites", "registers", "|| whole.put[write] == NONE", ""),
                part(
                        "a write overwrites only what completed before it began",
                        "registers",
                        "-1 : invoked[write]",
                        "-1 : completed[write] - 1"),
                part(
                        "what completed before a window needs nothing",
                        "cas registers",
                        "(op), NONE, whole.put[op]",
                        "(op), whole.needed[op], whole.put[op]"),
                part(
                        "earlier writes of a value that is needed are in a clash",
                        "registers",
                        "|| wanted[whole.put[op]]",
                        ""),
                new Mutant(
                        "only what is impossible is told as such",
                        "registers",
                        "ConflictWindowSearch",
                        "if (result instanceof LinearizationSearch.Impossible) {",
                        "if (result instanceof LinearizationSearch.Found) {"));
    }

    static List<Mutant> sample() {
        return Scale.sample(mutants());
    }

    @ParameterizedTest
    @MethodSource("sample")
    void every_broken_rule_shows(Mutant mutant) throws IOException {
        Path file = Path.of("src/main/java/dev/faultline/checkers/linear", mutant.file() + ".java");
        String source = Files.readString(file);
        assertThat(source.split(Pattern.quote(mutant.original()), -1))
                .as("%s is once in %s", mutant.original(), file)
                .hasSize(2);
        MutatedPackage mutated =
                MutatedPackage.compile(mutant.file(), source.replace(mutant.original(), mutant.replacement()), classes);

        long first = KNOWN_SEEDS.getOrDefault(mutant.rule(), 0L);
        assertThat(mutated.firstDifference(TurnsOracle.class, mutant.oracle(), first, HISTORIES))
                .as("a history on which the mutant is wrong")
                .isNotNull();
    }
}
