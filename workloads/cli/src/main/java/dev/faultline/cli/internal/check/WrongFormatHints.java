package dev.faultline.cli.internal.check;

import dev.faultline.checkers.history.HistoryFormatException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives advice for a rejected file that looks like a related format, such as a log or a checker's result. */
final class WrongFormatHints {
    private static final int HEAD_BYTES = 4096;

    private static final String TWO_EVENTS =
            "write two events for each call, of type invoke and of type ok, fail or info, in the order of their times,"
                    + " or one record for each call with its start and end";

    private static final String NAMES =
            "such as process, type, f and value of events, or client, op, value, start and end of whole calls;"
                    + " map other names with --field MEANING=NAME";

    /** The start of each error message about a missing field, and that field's meaning for {@code --field}. */
    private static final String[][] FIELDS = {
        {"expected the time when the call began", "start"},
        {"expected the time when the call ended", "end"},
        {"expected some record to have the time", "end"},
        {"expected the result of the read", "output"},
    };

    /** The advice for each pattern at the start of a file. */
    private static final Map<Pattern, String> BEGINNINGS = new LinkedHashMap<>();

    static {
        begins("JEPSEN", "this is a whole test in Jepsen's binary format; use the history.edn next to it");
        begins(
                ":?\\w+\\s+:(invoke|ok|fail|info)\\s",
                "this is Jepsen's history.txt, which is meant for human readers; use the history.edn next to it");
        begins(
                "([\\d-]+[T ]\\S+\\s+)?(TRACE|DEBUG|INFO|WARN|ERROR)\\b",
                "this is a log; use the history.edn next to it, or the lines of Jepsen's log from the first operation on");
        begins("[^\"]*:valid\\?", "this is a checker's result, not a history; use the history.edn next to it");
    }

    private static final Pattern TABLE = Pattern.compile("[\"\\w ]+[,;\\t][^\\n]*\\R");

    private WrongFormatHints() {}

    private static void begins(String pattern, String advice) {
        BEGINNINGS.put(Pattern.compile(pattern), advice);
    }

    /** The advice for a rejected file; null if there is none. */
    static @Nullable String advice(Path file, HistoryFormatException refused) {
        if (refused.expectation().contains("to complete its open operation")) {
            return "concurrent clients need distinct process numbers";
        }
        if (refused.expectation().startsWith("expected an invocation by")) {
            return TWO_EVENTS;
        }
        if (refused.expectation().startsWith("expected the name of the function")) {
            return "--field op=NAME names the field that holds it, and --function 0=get maps a number to a function";
        }
        if (refused.expectation().startsWith("expected the call's status")) {
            return "--status NAME=STATUS translates a status, as in 0=ok; --field status=NAME names the field that holds it";
        }
        for (String[] field : FIELDS) {
            if (refused.expectation().startsWith(field[0])) {
                return "--field " + field[1] + "=NAME names the field that holds it";
            }
        }
        String beginning = beginning(file);
        return BEGINNINGS.entrySet().stream()
                .filter(entry -> entry.getKey().matcher(beginning).lookingAt())
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> names(beginning, refused.expectation()));
    }

    /** The advice for records whose field names were not recognized. */
    private static @Nullable String names(String beginning, String expectation) {
        if (expectation.startsWith("expected an event")
                && TABLE.matcher(beginning).lookingAt()) {
            return "this seems to be a table; its first line must name the columns, " + NAMES;
        }
        if (!expectation.startsWith("expected :type ")) {
            return null;
        }
        return expectation.endsWith("not nil")
                ? "records need known field names, " + NAMES
                : "--status NAME=STATUS translates a type, as in call=invoke";
    }

    private static String beginning(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return ""; // matches no pattern
        }
    }
}
