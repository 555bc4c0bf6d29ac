package dev.faultline.harness.relay;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names a SQL statement by its verb and its first table, as in {@code INSERT orders}, and finds its kind and its tables. */
final class SqlStatementNames {
    /** A literal or a comment may lack its end, because only the start of a long statement is read. */
    private static final String COMMENTS = "/\\*.*?(?:\\*/|\\z)|--[^\\n]*+";

    private static final String PLAIN_STRING = "'[^']*+'?";
    private static final String ESCAPING_STRING = "'(?:[^'\\\\]++|\\\\.|'')*+'?";

    static final SqlStatementNames POSTGRES = new SqlStatementNames(
            "\"", "\\b[eE]" + ESCAPING_STRING + "|" + PLAIN_STRING + "|(\\$(?:[a-zA-Z_]\\w*)?\\$).*?(?:\\1|\\z)");
    static final SqlStatementNames MYSQL = ofMySql(ESCAPING_STRING);
    static final SqlStatementNames MYSQL_WITHOUT_ESCAPES = ofMySql(PLAIN_STRING);

    /** MariaDB's drivers put this before a statement that has a timeout. */
    private static final Pattern SETTINGS = Pattern.compile("(?s)^\\W*set\\s+statement\\b.*?\\bfor\\b");

    /** MySQL and MariaDB run the text of such a comment, unless they are older than its number. */
    private static final Pattern EXECUTABLE_COMMENT = Pattern.compile("(?s)/\\*M?!\\d*+(.*?)\\*/");

    /** The statements in the body of a routine do not run when it is created. */
    private static final Pattern ROUTINE = Pattern.compile(
            "(?s)\\b(create\\s[^;(]*?\\b(?:function|procedure|trigger|event)\\s[^;]*?)\\bbegin\\b.*?;[\\s?]*+end[\\s?]*+(?=;|\\z)");

    /** Pools test their connections with a short SELECT of constants or variables. */
    private static final Pattern PROBE = Pattern.compile("select(?!.*\\bfrom\\b)[^(]{0,1000}", Pattern.DOTALL);

    private static final Pattern VERB = Pattern.compile("[a-z]+");
    private static final Pattern WRITE =
            Pattern.compile("\\b(?:insert\\s+into|delete\\s+from|update\\s+\\S+(?:\\s+\\w+){0,2}\\s+set)\\b");
    private static final Pattern TABLE =
            Pattern.compile("(?:^(?:update|call|copy)|\\b(?:from|into))\\s+(?:only\\s+)?(?:\\w+\\.)?([a-z_]\\w*)");
    private static final Pattern FUNCTION = Pattern.compile("^select\\s+(?:\\w+\\.)?([a-z_]\\w*)\\s*\\(");
    private static final Set<String> OF_SESSION =
            Set.of("set", "show", "use", "reset", "discard", "deallocate", "unlisten");
    private static final Map<String, String> SYNONYMS = Map.of("start", "begin", "end", "commit", "with", "select");

    /** Each text may have {@link ForwardingReader#TEXT_MAX} characters. */
    private static final int CACHED_MAX = 2_000;

    /** Applications send the same long queries again and again, and reading them is the relay's largest cost. */
    private final Map<String, SqlStatements> byText = ProtocolDecoder.boundedMap(CACHED_MAX);

    private final String quote;
    private final Pattern literals;

    /** @param quote encloses an identifier, in which an apostrophe begins no string */
    private SqlStatementNames(String quote, String strings) {
        this.quote = quote;
        literals = Pattern.compile(COMMENTS + "|" + strings + "|" + PLAIN_STRING.replace("'", quote), Pattern.DOTALL);
    }

    private static SqlStatementNames ofMySql(String string) {
        return new SqlStatementNames("`", string + "|" + string.replace('\'', '"') + "|#[^\\n]*+");
    }

    /** Reads one or several statements. */
    SqlStatements of(String sql) {
        // Unlike computeIfAbsent, this holds no lock while it reads.
        SqlStatements statements = byText.get(sql);
        if (statements == null) {
            statements = readAll(sql);
            byText.put(sql, statements);
        }
        return statements;
    }

    private SqlStatements readAll(String sql) {
        String executed =
                equals(POSTGRES) ? sql : EXECUTABLE_COMMENT.matcher(sql).replaceAll("$1");
        String plain = literals.matcher(executed)
                .replaceAll(found -> found.group().startsWith(quote)
                        ? quote + found.group().replace(quote, "").replaceAll("\\W", "_") + quote
                        : " ? ")
                .toLowerCase(Locale.ROOT);
        return Stream.of(ROUTINE.matcher(plain).replaceAll("$1").split(";", -1))
                .map(statement -> read(SETTINGS.matcher(statement).replaceFirst("")))
                .reduce(SqlStatements.NONE, SqlStatements::and);
    }

    /** @param quoted its identifiers keep their quotes, so that none is taken for a keyword in the search for tables */
    private SqlStatements read(String quoted) {
        String statement = quoted.replace(quote, "");
        Matcher verb = VERB.matcher(statement);
        if (!verb.find()) {
            return SqlStatements.NONE;
        }
        boolean mySql = !equals(POSTGRES);
        String fromVerb = statement.substring(verb.start());
        List<SqlStatementKind> kinds = SqlStatementKind.of(verb.group(), fromVerb, mySql);
        CallName name = ofOne(statement).touching(SqlTables.of(verb.group(), kinds, quoted, mySql));
        return new SqlStatements(name, kinds, SqlChange.of(verb.group(), fromVerb, name, kinds, mySql));
    }

    private static CallName ofOne(String statement) {
        Matcher write = WRITE.matcher(statement);
        Matcher verb = VERB.matcher(statement);
        if (!verb.find() || OF_SESSION.contains(verb.group())) {
            return CallName.NONE;
        }
        if (verb.group().equals("with") && write.find()) {
            return ofOne(statement.substring(write.start()));
        }
        String rest = statement.substring(verb.start());
        String object = Stream.of(TABLE, FUNCTION)
                .flatMap(pattern -> pattern.matcher(rest).results())
                .map(found -> found.group(1).replaceAll("\\d+", "*"))
                .findFirst()
                .orElse("");
        String command = SYNONYMS.getOrDefault(verb.group(), verb.group()).toUpperCase(Locale.ROOT);
        return PROBE.matcher(rest).matches()
                ? CallName.NONE
                : CallName.of(command, object).varying(rest.replaceAll("\\d\\w*|[^a-z]", ""));
    }
}
