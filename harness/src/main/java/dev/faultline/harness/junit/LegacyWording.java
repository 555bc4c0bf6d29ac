package dev.faultline.harness.junit;

import dev.faultline.harness.internal.Resources;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates a verdict's sentences back into the wording of release 0.2, so that assertions written for that release still match.
 *
 * <p>The rules are in the resources {@code wording/*.txt}, one per line, and are applied in order, each to the result of the one
 * before. {@code TODAY => RELEASED} replaces plain text. {@code ~ REGEX => REPLACEMENT} replaces a regular expression, and must be
 * followed by a line {@code e.g. TODAY => RELEASED}, which the tests check. Lines that begin with {@code #} are comments.
 */
final class LegacyWording {
    static final List<String> FILES = List.of("checkers.txt", "systems.txt", "run.txt");
    static final String ARROW = " => ";
    static final String REGEX = "~ ";
    static final String EXAMPLE = "e.g. ";

    private static final Pattern ANOMALY_COUNTS = Pattern.compile("(?<=; in all )\\d+ [\\w-]+(?:, \\d+ [\\w-]+)+");
    private static final List<Rule> RULES = FILES.stream()
            .flatMap(file -> lines(file).stream())
            .filter(line -> !line.startsWith(EXAMPLE))
            .map(Rule::parse)
            .toList();

    private LegacyWording() {}

    private record Rule(Pattern today, String released) {
        static Rule parse(String line) {
            String[] sides = line.split(ARROW, 2);
            return line.startsWith(REGEX)
                    ? new Rule(Pattern.compile(sides[0].substring(REGEX.length())), sides[1])
                    : new Rule(Pattern.compile(sides[0], Pattern.LITERAL), Matcher.quoteReplacement(sides[1]));
        }
    }

    /** The sentence itself, then the result of each rule that changed it. The last entry is the released wording. */
    static List<String> forms(String sentence) {
        List<String> forms = new ArrayList<>(List.of(sentence));
        for (Rule rule : RULES) {
            String last = forms.get(forms.size() - 1);
            String next = rule.today().matcher(last).replaceAll(rule.released());
            if (!next.equals(last)) {
                forms.add(next);
            }
        }
        String last = forms.get(forms.size() - 1);
        String sorted = ANOMALY_COUNTS.matcher(last).replaceAll(counts -> sortedByName(counts.group()));
        if (!sorted.equals(last)) {
            forms.add(sorted);
        }
        return forms;
    }

    /** The release listed anomalies by name and today's verdict lists the most frequent first, which no rule can undo. */
    private static String sortedByName(String counts) {
        return Stream.of(counts.split(", "))
                .sorted(Comparator.comparing(count -> count.substring(count.indexOf(' '))))
                .collect(Collectors.joining(", "));
    }

    /** The rules and examples of a file. */
    static List<String> lines(String file) {
        return Resources.text(LegacyWording.class, "wording/" + file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }
}
