package dev.faultline.harness.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The value of a setting that must not be stored or printed.
 *
 * @param name of the setting; empty for the password of a URL
 * @param anywhere whether the value is masked wherever it occurs, and not only after its name or as the password of a URL
 */
public record Secret(String name, String value, boolean anywhere) {
    /** A shorter value, such as {@code yes} or {@code 1000}, occurs by chance in any log. */
    public static final int LENGTH_MIN = 6;

    private static final Pattern NAME = Pattern.compile(
            "(?i)password|secret|token|(?<!public[_.-]?)key|passwd|passphrase|requirepass|masterauth|(?:^|[_.-]|db|pg|smtp|admin|root|user)pass$|[_.-]pwd$"
                    + "|pw$|salt$|(?<!allow[_-]?|application_|with)credentials?$"
                    + "|(?:cli|sst|neo4j|basic)[_-]?auth$|erlang_cookie|sess(?:ion)?[_.-]?id$"
                    + "|^(?:x-(?:o?auth|session|jwt|[cx]srf|[a-z]*(?:pwd|(?<!by|com)pass))|(?:x-|proxy-)?(?:authorization|cookie))$");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\d_.-]+|(?<=[a-z])(?=[A-Z])");
    private static final Pattern WHOLE_URL = Pattern.compile("(?:[\\w.-]+=)?[\\w:+.-]+://.*");

    /** A port and a path are no password, although a path may contain an at sign. */
    private static final String LOGIN = "://[^\\s/:]*:(?!(?:\\d{1,5}|\\{port})[/?;])((?:(?!://)%s){1,500})@";

    private static final Pattern LOGIN_IN_TEXT = Pattern.compile(LOGIN.formatted("\\S"));
    private static final Pattern LOGIN_IN_URL = Pattern.compile(LOGIN.formatted("."));
    private static final Pattern TOKEN_AS_USER = Pattern.compile("://([^\\s/@:]{16,})@");
    private static final Pattern PARAMETER_IN_URL = Pattern.compile("[?&;]([\\w.-]+)=(?=([^&;]+))");

    /** {@code name=value} or {@code --name value}. The value is not consumed, because it may contain further settings. */
    private static final Pattern SETTING_IN_TEXT =
            Pattern.compile("(?<![\\w.-])(--?[\\w.-]++(?=[ \\t]+[^-\\s])|[\\w.-]++(?==))(?:=|[ \\t]+)"
                    + "(?=\"([^\"]+)\"|'([^']+)'|([^\\s\"'&;]+))");

    /** {@code name: value} or {@code name value} as a whole line of a configuration file. */
    private static final Pattern SETTING_IN_LINE = Pattern.compile(
            "(?m)^[ \\t]*+([\\w.-]++)(?:[ \\t]*[:=][ \\t]*|[ \\t]+)(?:\"([^\"\\n]+)\"|'(.+)'|([^-\\s]\\S*))[ \\t]*$");

    /** The value of a name such as {@code PASSWORD_FILE} is a path, which error messages need. */
    public static Secret of(String name, String value) {
        return new Secret(name, value, value.length() >= LENGTH_MIN && !name.matches("(?i).*(file|path|dir)"));
    }

    /** Whether a setting of this name holds a secret. */
    public static boolean isName(String name) {
        return NAME.matcher(name).find();
    }

    /** The same for a header, of whose words any may end in such a name, as in {@code My-Auth-Id}. */
    static boolean isHeaderName(String name) {
        return isName(name)
                || Stream.of(BETWEEN_WORDS.split(name))
                        .flatMap(word -> IntStream.range(0, word.length()).mapToObj(word::substring))
                        .anyMatch(end -> isName("X-" + end));
    }

    /** The same for a field of JSON, by its last word. A field such as {@code sort_key} or {@code token_type} holds ordinary data. */
    static boolean isFieldName(String name) {
        return Stream.of(BETWEEN_WORDS.split(name.replaceAll("(?i)api[_-]?key", "apikey")))
                .reduce((earlier, later) -> later)
                .filter(last -> isName(last.replaceAll("(?i)(?<!api)key", "")))
                .isPresent();
    }

    /**
     * A secret in a text.
     *
     * @param start the index of its value
     */
    public record Found(Secret secret, int start) {
        public int end() {
            return start + secret.value().length();
        }
    }

    /** The secrets in a URL, a command or a configuration file: URL passwords, and the values of options and parameters with such names. */
    public static List<Found> in(String text) {
        boolean url = WHOLE_URL.matcher(text).matches();
        List<Found> found = new ArrayList<>(CommandPasswordFinder.in(text).toList());
        for (Pattern login : List.of(url ? LOGIN_IN_URL : LOGIN_IN_TEXT, TOKEN_AS_USER)) {
            login.matcher(text).results().forEach(match -> found.add(found("", match, 1)));
        }
        List<Pattern> settings = new ArrayList<>(List.of(SETTING_IN_TEXT));
        if (url || text.contains("\n")) {
            settings.add(url ? PARAMETER_IN_URL : SETTING_IN_LINE);
        }
        for (Pattern setting : settings) {
            for (Matcher match = setting.matcher(text); match.find(); ) {
                for (int group = 2; group <= match.groupCount(); group++) {
                    if (match.group(group) != null && isName(match.group(1))) {
                        found.add(found(match.group(1).replaceFirst("^-+", ""), match, group));
                    }
                }
            }
        }
        return found;
    }

    /**
     * Finds a password that only the preceding arguments identify, such as the last one in {@code [redis-cli, -a, x]}.
     */
    public static List<Found> inWord(String before, String word) {
        List<Integer> ofWordAlone =
                CommandPasswordFinder.in(word).map(Found::start).toList();
        return CommandPasswordFinder.in(before + " " + word)
                .map(found -> found.start() - before.length() - 1)
                .filter(start -> start >= 0 && !ofWordAlone.contains(start))
                .map(start -> new Found(of("password", word.substring(start)), start))
                .toList();
    }

    private static Found found(String name, MatchResult match, int group) {
        return new Found(of(name, match.group(group)), match.start(group));
    }

    /** The value that a URL with this text means; empty if the text is not valid percent-encoding. */
    public static Optional<String> decoded(String text) {
        try {
            return Optional.of(URLDecoder.decode(text, UTF_8));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return name + "=" + Secrets.MASK;
    }
}
