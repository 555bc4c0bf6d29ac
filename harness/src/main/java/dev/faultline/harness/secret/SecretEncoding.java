package dev.faultline.harness.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One way in which a secret can appear in a text. */
final class SecretEncoding {
    /** Longer lines are searched for in parts, because a regular expression needs stack space for each alternative. */
    private static final int PART_MAX = 200;

    private static final Pattern BETWEEN_RUNS = Pattern.compile("[^\\p{Alnum}]+");

    private final String name;
    private final String anchor;
    private final Supplier<String> regex;

    /** Most secrets never occur in a text, so the pattern is compiled at its first use. */
    private volatile @Nullable Pattern pattern;

    /** @param regex whose first group is the secret */
    private SecretEncoding(String name, String anchor, Supplier<String> regex) {
        this.name = name;
        this.anchor = anchor;
        this.regex = regex;
    }

    /** The secret as it is, percent-encoded, escaped by backslashes and in Base64; for a secret of several lines, each line. */
    static List<SecretEncoding> of(Secret secret) {
        List<SecretEncoding> all = new ArrayList<>();
        String value = secret.value();
        if (value.length() <= PART_MAX) {
            String named = secret.name().isEmpty()
                    ? "://[^\\s/:]*:"
                    : "(?i:" + Pattern.quote(secret.name()) + ")[\"']?(?:\\s*[=:]\\s*|,?\\s+)[\"']?";
            all.add(of(secret.name(), named, value, secret.name().isEmpty() ? "(?=@)" : "(?![\\p{Alnum}])"));
        }
        if (secret.anywhere()) {
            all.addAll(anywhere(secret.name(), value));
        }
        return all;
    }

    /** The encodings that need no name before them. */
    static List<SecretEncoding> anywhere(String name, String value) {
        List<SecretEncoding> all = new ArrayList<>();
        Stream.of(Stream.of(value), Secret.decoded(value).stream(), base64(value))
                .flatMap(forms -> forms)
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= Secret.LENGTH_MIN)
                .distinct()
                .forEach(line -> addParts(name, line, all));
        return all;
    }

    /** A long word with a digit after the name, as in a form, in JSON, or in a hash of Ruby or PHP. */
    static SecretEncoding ofAnyToken(String name) {
        String separator = "(?:\\\\?[\"']|])? *(?:=>|[=:]) *(?:\\\\?[\"'])?";
        String letter = "[\\w+/=%.~-]";
        return new SecretEncoding(
                name, name, () -> Pattern.quote(name) + separator + "(?=" + letter + "*\\d)(" + letter + "{10,})");
    }

    /** A password that is a plain word leaves longer words and the names of settings alone: {@code secrets}, {@code secret=}. */
    private static void addParts(String name, String line, List<SecretEncoding> all) {
        for (int from = 0; from < line.length(); from += PART_MAX) {
            int to = Math.min(line.length(), from + PART_MAX);
            String part = line.substring(Math.max(0, to - PART_MAX), to);
            all.add(of(name, "", part, line.matches("[a-z]{1,8}") ? "(?![a-z=])" : ""));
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

    private static SecretEncoding of(String name, String before, String value, String after) {
        String anchor = Stream.of(BETWEEN_RUNS.split(value))
                .max(Comparator.comparingInt(String::length))
                .orElse("");
        return new SecretEncoding(name, anchor, () -> {
            String letters = value.codePoints().mapToObj(SecretEncoding::letter).collect(Collectors.joining());
            return before + "(" + letters + ")" + after;
        });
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

    /** A literal part of every match. Most texts lack it, and are then not searched further. */
    String anchor() {
        return anchor;
    }

    /** Adds the places of the secret in a text. */
    void find(String text, List<SecretSpan> spans) {
        Pattern compiled = pattern;
        if (compiled == null) {
            compiled = Pattern.compile(regex.get());
            pattern = compiled;
        }
        for (Matcher match = compiled.matcher(text); match.find(); ) {
            spans.add(new SecretSpan(match.start(1), match.end(1), name));
        }
    }
}
