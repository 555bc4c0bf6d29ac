package dev.faultline.harness.secret;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts that stand for masked values, such as {@code ***[DB_PASSWORD]} and {@code ***[token#2]}. In one process, two values have
 * the same placeholder exactly if they are equal, so a comparison has the same result after masking.
 *
 * <p>A placeholder has the name of the setting in which its value was first seen, and a count of that name's values. Nothing in it is
 * computed from the value, so it gives a reader no way to test a guess.
 */
public final class Placeholders {
    private static final int NAME_MAX = 64;
    private static final String START = Secrets.MASK + "[";
    private static final Pattern ANY =
            Pattern.compile(Pattern.quote(START) + "([\\w.-]{1," + NAME_MAX + "})(?:#\\d{1,9})?]");

    private static final Map<String, String> BY_VALUE = new HashMap<>();
    private static final Map<String, Integer> COUNTS = new HashMap<>();
    private static final Map<String, String> VALUES = new ConcurrentHashMap<>();

    private Placeholders() {}

    /** The placeholder of a value. The name is used only if the value has none yet. */
    public static synchronized String of(String name, String value) {
        return BY_VALUE.computeIfAbsent(value, unseen -> {
            String word = name.isEmpty() ? "password" : name.replaceAll("[^\\w.-]", "_");
            String shortened = word.substring(Math.max(0, word.length() - NAME_MAX));
            int count = COUNTS.merge(shortened, 1, Integer::sum);
            String placeholder = START + shortened + (count == 1 ? "" : "#" + count) + "]";
            VALUES.put(placeholder, value);
            return placeholder;
        });
    }

    /** The placeholders in a text. */
    public static List<MatchResult> in(String text) {
        return text.contains(START) ? ANY.matcher(text).results().toList() : List.of();
    }

    /** The text with a bare {@link Secrets#MASK} for each placeholder, for a name that must be the same in every process. */
    public static String withoutNames(String text) {
        return replace(text, UnaryOperator.identity(), any -> Secrets.MASK);
    }

    /** The text without the counts in its placeholders, which depend on what else the process has seen. */
    public static String withoutCounts(String text) {
        return replace(text, UnaryOperator.identity(), placeholder -> placeholder.replaceFirst("#\\d+", ""));
    }

    /** The text as it was before this process masked it. A rule may decide by the result, but nothing may print or store it. */
    public static String revealed(String text) {
        return replace(text, UnaryOperator.identity(), placeholder -> VALUES.getOrDefault(placeholder, placeholder));
    }

    /** Changes the parts of a text between its placeholders. */
    public static String changeAround(String text, UnaryOperator<String> change) {
        return replace(text, change, UnaryOperator.identity());
    }

    private static String replace(String text, UnaryOperator<String> ofRest, UnaryOperator<String> ofPlaceholder) {
        if (!text.contains(START)) {
            return ofRest.apply(text);
        }
        StringBuilder result = new StringBuilder();
        int at = 0;
        for (Matcher found = ANY.matcher(text); found.find(); at = found.end()) {
            result.append(ofRest.apply(text.substring(at, found.start()))).append(ofPlaceholder.apply(found.group()));
        }
        return result.append(ofRest.apply(text.substring(at))).toString();
    }
}
