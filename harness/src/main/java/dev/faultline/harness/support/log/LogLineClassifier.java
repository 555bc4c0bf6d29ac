package dev.faultline.harness.support.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes words, errors and stack frames in logs of any format. These guesses choose what is shown, and decide no verdict. */
public final class LogLineClassifier {
    /** How many of a log's last lines are searched for the reason of a failed start. */
    public static final int LINES_SEARCHED = 20_000;

    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final Pattern HEADING = Pattern.compile("\\s*[-=*#]{4}.*[-=*#]{4}\\s*");
    private static final Pattern DATE = Pattern.compile("\\d{4}[-/]\\d\\d[-/]\\d\\d");

    /** The frames of the JVM, Node.js and .NET, of Python (also the numbered source lines in the boxes of Rich), of Rust and C, and of Go. */
    private static final Pattern FRAME = Pattern.compile("\\s++(?:at |\\.\\.\\. |File \"|\\d+: |#\\d+ )"
            + "|\\t\\S+:\\d+(?: |$)|goroutine \\d+ |created by \\S+\\.|\\[signal |│ [❱ ] *\\d+ "
            + "|(?:panic|[\\w/%-]++\\.[\\w./%\\[\\]-]*+)\\(.*\\)$");

    /** How serious a line is, in ascending order. */
    public enum Level {
        INFO,
        WARNING,
        ERROR
    }

    private LogLineClassifier() {}

    public static String withoutColors(String line) {
        return line.indexOf('\u001b') < 0 ? line : COLOR.matcher(line).replaceAll("");
    }

    public static boolean isFrame(String line) {
        return FRAME.matcher(line).lookingAt();
    }

    /** Splits a line into words. A date, a time, an address or {@code store.go:41} is one word, so its numbers are not taken for values. */
    public static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        for (int start = 0; start < line.length(); start++) {
            if (Character.isLetterOrDigit(line.charAt(start))) {
                int end = endOfWord(line, start);
                words.add(line.substring(start, end));
                start = end;
            }
        }
        return words;
    }

    private static int endOfWord(String line, int start) {
        boolean date = line.startsWith("20", start)
                && DATE.matcher(line).region(start, line.length()).lookingAt();
        char joint = ' ';
        for (int at = start + (date ? 10 : 1); at < line.length(); at++) {
            char c = line.charAt(at);
            if (!Character.isLetterOrDigit(c)) {
                char next = at + 1 < line.length() ? line.charAt(at + 1) : ' ';
                boolean joins = switch (c) {
                    case '.' -> Character.isLetterOrDigit(next);
                    case '_' -> Character.isLetter(next);
                    case ':' -> Character.isDigit(next) && (joint == '.' || Character.isDigit(line.charAt(at - 1)));
                    case ',' -> Character.isDigit(next) && joint == ':';
                    default -> false;
                };
                if (!joins) {
                    return at;
                }
                joint = c;
            }
        }
        return line.length();
    }

    /** The first of a line's {@link #words} that names a level decides, so that an INFO line about errors is no error. */
    public static Level level(List<String> words) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            String next = i + 1 < words.size() ? words.get(i + 1) : "";
            // klog begins with E1231. MongoDB and old releases of etcd have a single letter after the time.
            boolean letter = i == 0
                    ? word.length() == 5 && Character.isDigit(word.charAt(1)) && next.contains(":")
                    : i < 6 && word.length() == 1 && word.charAt(0) < 'a';
            switch (letter ? word.substring(0, 1) : word.toLowerCase(Locale.ROOT)) {
                case "I", "info", "inf", "notice", "note", "debug", "dbg" -> {
                    return Level.INFO;
                }
                case "W", "warn", "warning", "wrn" -> {
                    return Level.WARNING;
                }
                case "E",
                        "F",
                        "error",
                        "err",
                        "severe",
                        "crit",
                        "critical",
                        "emerg",
                        "fatal",
                        "ftl",
                        "panic",
                        "panicked",
                        "exception",
                        "traceback" -> {
                    return Level.ERROR;
                }
                default -> {
                    if (isException(word, i) || isNumericError(word, next)) {
                        return Level.ERROR;
                    }
                }
            }
        }
        return Level.INFO;
    }

    /** An option such as {@code -XX:+ExitOnOutOfMemoryError} is none. */
    private static boolean isException(String word, int position) {
        return word.endsWith("Exception") || (word.endsWith("Error") && (position == 0 || word.contains(".")));
    }

    /** The levels of pino and Bunyan, and a status of 5xx after the HTTP version in an access log. */
    private static boolean isNumericError(String word, String next) {
        return switch (word) {
            case "level" -> next.equals("50") || next.equals("60");
            case "1.0", "1.1", "2.0" -> next.length() == 3 && next.startsWith("50");
            default -> false;
        };
    }

    /** Whether the line reports an error. The heading of a Python traceback does not; its last line does. */
    public static boolean isError(String line) {
        return !isFrame(line)
                && !line.startsWith("Traceback")
                && !line.startsWith("    ")
                && level(words(withoutColors(line))) == Level.ERROR;
    }

    /** A heading such as {@code ---- Error report ----} is the same for all errors, so it counts only if no other line does. */
    public static Optional<String> firstError(List<String> lines) {
        List<String> errors = lines.stream().filter(LogLineClassifier::isError).toList();
        return errors.stream()
                .filter(line -> !HEADING.matcher(line).matches())
                .findFirst()
                .or(() -> errors.stream().findFirst());
    }

    /** The last lines that are neither blank nor stack frames. */
    public static List<String> lastMessages(List<String> lines, int count) {
        List<String> messages =
                lines.stream().filter(line -> !line.isBlank() && !isFrame(line)).toList();
        return messages.subList(Math.max(0, messages.size() - count), messages.size());
    }

    /** The {@link #lastMessages}, preceded by the first error if they lack it. */
    public static List<String> summary(List<String> lines, int count) {
        List<String> summary = new ArrayList<>(lastMessages(lines, count));
        firstError(lines)
                .filter(error -> !summary.contains(error))
                .ifPresent(error -> summary.addAll(0, List.of(error, "...")));
        return summary;
    }

    /** The lines that were added between two readings of a log's end. The last line of the first may have been incomplete. */
    public static List<String> added(List<String> before, List<String> after) {
        int last = before.size() - 1;
        for (int shared = Math.min(last, after.size() - 1); shared >= 0; shared--) {
            if (after.get(shared).startsWith(before.get(last))
                    && after.subList(0, shared).equals(before.subList(last - shared, last))) {
                return after.subList(after.get(shared).equals(before.get(last)) ? shared + 1 : shared, after.size());
            }
        }
        return after;
    }

    /** Whether a word has a digit, or could be part of a hexadecimal ID. */
    public static boolean isVariable(String word) {
        boolean hex = true;
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c >= '0' && c <= '9') {
                return true;
            }
            hex &= c >= 'a' && c <= 'f';
        }
        return hex && word.length() >= 4;
    }
}
