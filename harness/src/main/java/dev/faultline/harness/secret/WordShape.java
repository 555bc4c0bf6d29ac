package dev.faultline.harness.secret;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the numbers and words that people write from the letters and digits that a generator produces. */
final class WordShape {
    /** A longer number is an ID or a key. A shorter one may have a unit, as in {@code 512mb}. */
    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}|\\d{1,6}\\p{Alpha}{1,3}");

    /** A word may end in a version or a size, as in {@code python3}, {@code utf8mb4} and {@code Xmx512m}. */
    private static final Pattern WORD =
            Pattern.compile("(\\p{Alpha}++)(?:\\d{1,3}|(?<=^\\p{Alpha}{3,5})\\d{1,5}(?:[a-z]{1,2}\\d?|[KMG]))?");

    /** The words of a name in camel case. */
    private static final Pattern PART = Pattern.compile("[A-Z]?[a-z]+|[A-Z]+(?![a-z])");

    private static final Pattern UNPRONOUNCEABLE = Pattern.compile("[^aeiouy]{6}|^[^aeiouy]{5}$");
    private static final int PART_MAX = 15;

    /** From this length on, the frequencies of letters tell a word from random letters. */
    private static final int LONG = 10;

    private WordShape() {}

    /** @param run letters and digits of ASCII */
    static boolean isNumberOrWord(String run) {
        Matcher word = WORD.matcher(run);
        return NUMBER.matcher(run).matches() || (word.matches() && isWord(word.group(1)));
    }

    private static boolean isWord(String letters) {
        List<String> parts =
                PART.matcher(letters).results().map(MatchResult::group).toList();
        // Random letters of both cases fall into parts of less than three letters on average.
        boolean hasLongParts = parts.size() == 1 || 2 * letters.length() >= (parts.size() == 2 ? 6 : 7) * parts.size();
        long abbreviations =
                parts.stream().filter(part -> !part.matches(".*[a-z]")).count();
        return hasLongParts
                && abbreviations <= 1
                && parts.stream().allMatch(WordShape::isPronounceable)
                && (letters.length() < LONG || hasUsualLetters(letters.toLowerCase(Locale.ROOT)));
    }

    private static boolean isPronounceable(String part) {
        return part.length() <= PART_MAX
                && !UNPRONOUNCEABLE.matcher(part.toLowerCase(Locale.ROOT)).find();
    }

    private static boolean hasUsualLetters(String letters) {
        int length = letters.length();
        long vowels = count(letters, "aeiouy");
        // A word with many vowels, such as "visibility", may have more of the rare letters.
        int lettersPerRare = vowels * 10 >= length * 3L ? 3 : 4;
        return vowels * 5 >= length
                && count(letters, "jqxz") <= 1 + length / 24
                && count(letters, "bfjkqvwxyz") * lettersPerRare <= length;
    }

    private static long count(String letters, String wanted) {
        return letters.chars().filter(letter -> wanted.indexOf(letter) >= 0).count();
    }
}
