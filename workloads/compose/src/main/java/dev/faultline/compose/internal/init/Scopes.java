package dev.faultline.compose.internal.init;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The prefixes that constructs such as {@code nest("/api", ...)} give to routes. A route is in such a construct, or in
 * a function, a variable or a file that the construct names.
 *
 * @param files the program's source code
 * @param nesting those of the files that have such a construct
 */
record Scopes(Map<Path, String> files, Map<Path, String> nesting) {
    /** The first group is set if calls that are chained to the construct belong to it. The second is the prefix. */
    private static final Pattern OPENER = Pattern.compile(
            "(?:(\\bscope|Route::prefix|Route::middleware|\\broute(?=\\(\"[^\"]*\"\\) ?\\{))"
                    + "|\\.(?:Route|Mount|nest|register)|Route::group)(?=\\((?:[^;\"']{0,80}prefix[\"']?(?::| =>) ?|\\s*\\[?)[\"']([^\"'\\s]*)[\"'])");

    private static final Pattern OWNER =
            Pattern.compile("\\b(?:let|fn|fun|func(?: \\([^)]*\\))?|function) (?:mut |Route\\.)?(\\w+)");
    private static final int NESTING_MAX = 3;

    static Scopes of(Map<Path, String> files) {
        Map<Path, String> nesting = new LinkedHashMap<>(files);
        nesting.values().removeIf(text -> !OPENER.matcher(text).find());
        return new Scopes(files, nesting);
    }

    /** The prefix of the route at this position. It has an asterisk if a middleware may require a login. */
    String prefix(Path file, int position) {
        return nesting.isEmpty() ? "" : prefix(file, position, 0);
    }

    private String prefix(Path file, int position, int depth) {
        String text = files.getOrDefault(file, "");
        String own = around(text, position);
        Optional<String> outer = owners(file, text, position)
                .filter(any -> depth < NESTING_MAX)
                .flatMap(owner -> nesting.entrySet().stream()
                        .flatMap(other -> owner.matcher(other.getValue())
                                .results()
                                .filter(use -> !other.getKey().equals(file) || own.isEmpty())
                                .filter(use ->
                                        !around(other.getValue(), use.start()).isEmpty())
                                .map(use -> prefix(other.getKey(), use.start(), depth + 1))))
                .findFirst();
        return outer.orElse("") + own;
    }

    /** Patterns for the uses of the variable, the function or the file that has the route. */
    private static Stream<Pattern> owners(Path file, String text, int position) {
        List<MatchResult> all = OWNER.matcher(text).results().toList();
        Stream<MatchResult> near = text.startsWith("#[", position)
                ? all.stream().filter(owner -> owner.start() > position).limit(1)
                : Stream.of(true, false)
                        .flatMap(variable -> all.stream()
                                .filter(owner -> owner.start() < position
                                        && owner.group().startsWith("let") == variable)
                                .filter(owner -> !variable || text.indexOf(';', owner.start()) > position)
                                .reduce((first, last) -> last)
                                .stream());
        String module = Pattern.quote(file.toString().replaceAll(".*/|\\.[^/]*$", ""));
        return Stream.concat(
                        near.map(owner -> owner.group(1) + "\\b"), Stream.of(module + "(?:::|Rout|\\.rout|[\"']\\))"))
                .map(name -> Pattern.compile("(?<!\\w|(?<!\\.|routes)/)" + name));
    }

    private static String around(String text, int position) {
        return OPENER.matcher(text)
                .results()
                .filter(opener -> opener.end() < position && reaches(text, opener, position))
                .map(opener -> Objects.equals(opener.group(1), "Route::middleware") ? "/*" : "/" + opener.group(2))
                .collect(Collectors.joining());
    }

    private static boolean reaches(String text, MatchResult opener, int position) {
        int depth = 0;
        for (int i = opener.end(); i < position; i++) {
            char next = text.charAt(i);
            depth += "({".indexOf(next) >= 0 ? 1 : ")}".indexOf(next) >= 0 ? -1 : 0;
            if (depth < 0 || (depth == 0 && (opener.group(1) == null || ";,}".indexOf(next) >= 0))) {
                return false;
            }
        }
        return true;
    }
}
