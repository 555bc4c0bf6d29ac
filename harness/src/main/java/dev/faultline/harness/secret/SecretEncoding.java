package dev.faultline.harness.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way in which a secret can appear in a text.
 *
 * @param anchor a literal part of every match; most texts lack it, and are then not searched further
 * @param pattern whose first group is the secret
 */
record SecretEncoding(String anchor, Pattern pattern) {
    /** Longer lines are searched for in parts, because a regular expression needs stack space for each alternative. */
    private static final int PART_MAX = 200;

    /** The secret as it is, percent-encoded, escaped by backslashes and in Base64; for a secret of several lines, each line. */
    static List<SecretEncoding> of(Secret secret) {
        List<SecretEncoding> all = new ArrayList<>();
        String value = secret.value();
        if (value.length() <= PART_MAX) {
            String named = secret.name().isEmpty()
                    ? "://[^\\s/:]*:"
                    : "(?i:" + Pattern.quote(secret.name()) + ")[\"']?(?:\\s*[=:]\\s*|,?\\s+)[\"']?";
            all.add(of(named, value, secret.name().isEmpty() ? "(?=@)" : "(?![\\p{Alnum}])"));
        }
        if (secret.anywhere()) {
            Stream.of(Stream.of(value), Secret.decoded(value).stream(), base64(value))
                    .flatMap(forms -> forms)
                    .flatMap(String::lines)
                    .map(String::strip)
                    .filter(line -> line.length() >= Secret.LENGTH_MIN)
                    .distinct()
                    .forEach(line -> addParts(line, all));
        }
        return all;
    }

    /** A long word with a digit after the name, as in a form, in JSON, or in a hash of Ruby or PHP. */
    static SecretEncoding ofAnyToken(String name) {
        String separator = "(?:\\\\?[\"']|])? *(?:=>|[=:]) *(?:\\\\?[\"'])?";
        String letter = "[\\w+/=%.~-]";
        return new SecretEncoding(
                name, Pattern.compile(Pattern.quote(name) + separator + "(?=" + letter + "*\\d)(" + letter + "{10,})"));
    }

    /** A password that is a plain word leaves longer words and the names of settings alone: {@code secrets}, {@code secret=}. */
    private static void addParts(String line, List<SecretEncoding> all) {
        for (int from = 0; from < line.length(); from += PART_MAX) {
            int to = Math.min(line.length(), from + PART_MAX);
            String part = line.substring(Math.max(0, to - PART_MAX), to);
            all.add(of("", part, line.matches("[a-z]{1,8}") ? "(?![a-z=])" : ""));
        }
    }

    /** Within a longer text, such as the {@code user:password} of HTTP, the secret starts at any of three offsets. */
    private static Stream<String> base64(String value) {
        byte[] bytes = value.getBytes(UTF_8);
        Stream<byte[]> inner = Stream.of(0, 1, 2)
                .filter(from -> bytes.length - from >= Secret.LENGTH_MIN)
                .map(from -> Arrays.copyOfRange(bytes, from, bytes.length - (bytes.length - from) % 3));
        return Stream.concat(Stream.of(bytes), inner).map(Base64.getEncoder().withoutPadding()::encodeToString);
    }

    private static SecretEncoding of(String before, String value, String after) {
        String anchor = Stream.of(value.split("[^\\p{Alnum}]+"))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        String letters = value.codePoints().mapToObj(SecretEncoding::letter).collect(Collectors.joining());
        return new SecretEncoding(anchor, Pattern.compile(before + "(" + letters + ")" + after));
    }

    /** Logs are read byte by byte, since they need not be text; the ISO 8859-1 form matches a letter's UTF-8 bytes there. */
    private static String letter(int codePoint) {
        String letter = Character.toString(codePoint);
        if (codePoint < 128 && Character.isLetterOrDigit(codePoint)) {
            return letter;
        }
        byte[] bytes = letter.getBytes(UTF_8);
        String unicode = letter.chars()
                .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                .collect(Collectors.joining());
        return "(?:(?i:" + HexFormat.of().withPrefix("%").formatHex(bytes) + "|" + unicode + ")|\\\\?"
                + Pattern.quote(letter)
                + (bytes.length > 1 ? "|" + Pattern.quote(new String(bytes, ISO_8859_1)) : "")
                + (codePoint == ' ' ? "|\\+" : "")
                + ")";
    }

    /** Sets the bits of the characters that belong to the secret. */
    void mark(String text, BitSet secret) {
        if (text.contains(anchor)) {
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                secret.set(match.start(1), match.end(1));
            }
        }
    }
}
