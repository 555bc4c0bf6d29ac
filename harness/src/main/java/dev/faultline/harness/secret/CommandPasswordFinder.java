package dev.faultline.harness.secret;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds passwords that no setting's name reveals: those after the short options of database clients, and those in headers,
 * connection strings, SQL and scripts. A short option counts only after its program, because {@code -p} is a password for {@code mongosh} and a
 * port for {@code redis-cli}.
 */
final class CommandPasswordFinder {
    private static final String QUOTED = "\\\\?\"(.+?)\\\\?\"|'([^'\\n]+)'";
    private static final String WORD = "(?:" + QUOTED + "|([^\\s\"';&|]+))";

    /** A variable of the shell is no secret, and a packed run needs it. */
    private static final String LITERAL = "(?![\"']?(?:[\\w.-]+=)?[$`])";

    private static final String SCHEME = "(?i:(?:bearer|basic|token|apikey) +)";

    /** The name of a header or a field, by which {@link Secret} decides whether its value is a password. */
    private static final String NAME = "([\\w.-]++)";

    /** For some programs, {@code -H} names a host and a port. */
    private static final String AFTER_HEADER = ":(?!\\d{1,5}\\b(?!-)) *+" + SCHEME + "?+" + LITERAL;

    private static final String HEADER_OPTION = "(?<!\\S)(?:-[a-zA-Z]*H|--headers?)[\\s=]*+";

    /** The first group of each pattern is the name, and the others are the alternative spellings of the value. */
    private static final List<Pattern> HEADERS = Stream.of(
                    HEADER_OPTION + "\\\\?\"" + NAME + AFTER_HEADER + "(.+?)\\\\?\"",
                    HEADER_OPTION + "'" + NAME + AFTER_HEADER + "([^'\\n]+)'",
                    HEADER_OPTION + NAME + AFTER_HEADER + WORD)
            .map(Pattern::compile)
            .toList();

    /** A field of JSON, with its name and its value. */
    private static final Pattern FIELD =
            Pattern.compile("(?<![\\w.-])" + NAME + "\"\\s*:\\s*\"((?:[^\"\\\\]|\\\\.){1,500}+)\"");

    /** A value of ADO.NET or ODBC ends at a semicolon, unless it stands in braces or quotes. */
    private static final String UP_TO_SEMICOLON = " *= *+" + LITERAL
            + "(?:\\{((?:[^}\\n]|}}){1,500}+)}|\"((?:[^\"\\n]|\"\"){1,500}+)\"|([^;\"'\\n]{0,500}[^;\"'\\s]))";

    /** The groups of each pattern are the alternative spellings of the password. */
    private static final List<Pattern> PATTERNS = Stream.of(
                    option("(?:redis|valkey|keydb)-cli", "-a\\s+"),
                    option("mysql(?:admin|dump|sh)?|mariadb(?:-admin|-dump)?", "-p"),
                    option("mongo(?:sh|dump|restore|import)?|cqlsh", "-p\\s+"),
                    option("curl|etcdctl", "(?:-u\\s*|--user[\\s=]+)[\"']?[^\\s:\"']+:"),
                    option("sqlcmd|bcp|mosquitto_[ps]ub", "-P\\s*+" + LITERAL),
                    option("curl", "(?:-b|--cookie)\\s++(?=\\S+=)" + LITERAL),
                    option("curl", "--oauth2-bearer\\s++" + LITERAL),
                    "(?i)authorization[\"']?[:=] *[\"']?" + SCHEME + "([\\w.~+/=-]+)",
                    "(?i)sentinel\\s+auth-pass[ \\t]+\\S+[ \\t]+" + WORD,
                    "(?i)(?:[\"']|\\\\n|(?:set|echo|sentinel) )(?:requirepass|masterauth|sentinel-pass) +" + WORD,
                    "(?i)(?:password|identified(?: with \\w+)? by)\\s+'([^'\\n]+)'",
                    "(?i)(?:password|\\bpwd)(?:\\\\?[\"'])?[ \\t]*[:=][ \\t]*(?:" + QUOTED + ")",
                    "(?i)\\b(?:server|host|source|driver|dsn|database|uid|user(?: ?id|name)?) *=[^\\n]{0,300}?; *(?:pwd|password)"
                            + UP_TO_SEMICOLON,
                    "(?i)^(?:pwd|password)(?=[^\\n]{1,500}; *[a-z ]{1,30}=)" + UP_TO_SEMICOLON,
                    // Go's MySQL driver, and other addresses without a scheme
                    "(?<![^\\s\"'=])(?!jdbc:)[\\w.-]++:(?!\\S{0,40}//)" + LITERAL
                            + "(\\S{1,500})@(?:(?:tcp[46]?|unix)?\\(|/|(?!sha\\d+:)[\\w.-]+:\\d{2,5}\\b)",
                    "(?i)(?:jdbc:oracle:\\w+:|\\bsqlplus +(?:-\\w+ +){0,5})[\\w#]+/" + LITERAL + "(?:" + QUOTED
                            + "|([^\\s@]+))@",
                    // Oracle without JDBC, libpq, Kafka's JAAS, and MinIO's client
                    "^\\w+/" + LITERAL + "([^\\s@]+)@(?://)?[\\w.-]+:\\d+/",
                    "\\b(?:host|dbname|user|port|sslmode) *= *\\S+ +password *= *+" + LITERAL
                            + "(?:'((?:[^'\\\\\\n]|\\\\.){1,500}+)'|([^\\s\"';]+))",
                    "(?<=\\s)user_[\\w.-]+=\\\\?\"([^\"\\\\]+)\\\\?\"(?=\\s*(?:;|user_))",
                    "\\bmc (?:alias set|config host add) +\\S+ +https?://\\S+ +\\S+ +" + LITERAL + WORD,
                    // The login of Redis or NATS may be a password alone.
                    "\\b(?:rediss?|nats)://" + LITERAL + "([^\\s/@:]+)@",
                    "[?&]auth=" + LITERAL + "([^\\s&\"']{6,})",
                    // StackExchange.Redis, and Azure's shared access signatures
                    "(?i),password=" + LITERAL + "([^,\\s\"']+)",
                    "[?&]sig=([\\w%+/=]{16,})",
                    "\\.auth\\([^,()]+,\\s*(?:" + QUOTED + ")")
            .map(Pattern::compile)
            .toList();

    private CommandPasswordFinder() {}

    /** A command goes on in the next line after a backslash, or if that line starts with an option. A host may be named like a program. */
    private static String option(String programs, String option) {
        return "(?<![\\w=.-])(?<!-h |-host )(?:" + programs + ")(?=\\s)"
                + "(?:[^\\n;|&]|(?<=\\\\)\\n|\\n(?=[ \\t]*-)){0,300}?\\s" + option + WORD;
    }

    static Stream<Secret.Found> in(String text) {
        Stream<Secret.Found> inHeaders = HEADERS.stream()
                .flatMap(pattern -> pattern.matcher(text).results())
                .filter(header -> Secret.isHeaderName(header.group(1)))
                .flatMap(header -> password(header, 2));
        Stream<Secret.Found> inFields = FIELD.matcher(text)
                .results()
                .filter(field -> Secret.isFieldName(field.group(1)))
                .flatMap(field -> password(field, 2));
        return Stream.concat(
                Stream.concat(inHeaders, inFields),
                PATTERNS.stream()
                        .flatMap(pattern -> pattern.matcher(text).results())
                        .flatMap(match -> password(match, 1)));
    }

    private static Stream<Secret.Found> password(MatchResult match, int firstGroup) {
        return IntStream.rangeClosed(firstGroup, match.groupCount())
                .filter(group -> match.group(group) != null)
                .mapToObj(group -> new Secret.Found(Secret.of("password", match.group(group)), match.start(group)));
    }
}
