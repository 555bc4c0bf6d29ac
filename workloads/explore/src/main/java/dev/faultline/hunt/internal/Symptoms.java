package dev.faultline.hunt.internal;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.harness.store.VerdictRecord;
import dev.faultline.harness.store.VerdictRecord.Found;
import dev.faultline.shrink.Harm;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names what is wrong with a run in words that stay the same from run to run, such as {@code set: lost}. */
public final class Symptoms {
    private static final int CHARS_MAX = 120;
    private static final Pattern VARYING = Pattern.compile("\\b(0x)?[0-9a-f]*[0-9][0-9a-f]*\\b|[0-9]+");
    private static final Pattern NUMBERS = Pattern.compile("#([-.,:TZ ]{1,2}#)+");

    private Symptoms() {}

    /** One for each kind of anomaly that any checker has found, so that a known one cannot hide another. */
    public static List<String> of(VerdictRecord verdict) {
        return verdict.findings().stream()
                .filter(found -> found.verdict().equals("invalid"))
                .flatMap(Symptoms::of)
                .distinct()
                .toList();
    }

    private static Stream<String> of(Found found) {
        Stream<String> words = found.details().get(LogPatterns.MESSAGES) instanceof List<?> messages
                ? messages.stream().map(message -> folded(String.valueOf(message)))
                : Harm.of(found).words().stream().sorted();
        List<String> named = words.map(word -> found.checker() + ": " + word).toList();
        // The checker's bare name, if passed to --known, would match all its other symptoms too.
        return named.isEmpty() ? Stream.of(found.checker() + ": violation") : named.stream();
    }

    private static String folded(String line) {
        String text = NUMBERS.matcher(VARYING.matcher(line).replaceAll("#")).replaceAll("#");
        return text.substring(0, Math.min(text.length(), CHARS_MAX)).strip();
    }
}
