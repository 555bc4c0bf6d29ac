package dev.faultline.checkers.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts Jepsen's human-readable {@code history.txt}, or the same lines in Jepsen's log, to EDN. A line has a
 * process, a type, a function, a value and an optional error, separated by tabs or by the spaces that an editor
 * substituted.
 *
 * <p>The conversion preserves line numbers: the continuation lines of an error become empty lines. Any other line of
 * {@code history.txt} becomes a string, which the reader rejects with its line number.
 */
final class JepsenTextConverter extends InputStream {
    private static final int LOOK_AHEAD = 256;

    /** The prefix of an event in Jepsen's log. */
    private static final String LOGGED = "(?:[\\dA-Z][^\"\\n]*? jepsen\\.(?:util|print)(?: -|:)? )??";

    /** Matches a process and a type. Every such line counts as an event, as skipping one could change the verdict. */
    private static final String BEGINNING =
            "\uFEFF?[\t ]*" + LOGGED + "([^\\s\"{\\[(;]+)[\t ]+(:(?i:invoke|ok|fail|info))(?:[\t ]+|$)";

    /** Matches the start of a damaged event, or of an event in another format. */
    private static final String STRAY = "\\d+(\\t|[\\t ]+:|\\s*$)|\\[?\\{.*[:\"]process\\b";

    private static final String STRAY_IN_LOG = ".* jepsen\\.(util|print)( -|:)? \\d+(\\t|[\\t ]+:)";

    private final Pattern beginning;
    private final Pattern stray;
    private final boolean isLog;

    /** Whether the last event ended in free text, which may continue on the next lines. */
    private boolean mayGoOn;

    private final BufferedReader reader;
    private byte[] line = new byte[0];
    private int at;

    private JepsenTextConverter(InputStream in, Pattern beginning, boolean isLog) {
        this.isLog = isLog;
        this.stray = Pattern.compile(isLog ? STRAY_IN_LOG : STRAY);
        this.beginning = beginning;
        this.reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** Converts the stream if it has this format, and otherwise passes it through. */
    static InputStream of(InputStream in) throws IOException {
        PushbackInputStream beginning = new PushbackInputStream(in, LOOK_AHEAD);
        byte[] first = beginning.readNBytes(LOOK_AHEAD);
        beginning.unread(first);
        if (first.length == 0 || "{[(".indexOf(first[0]) >= 0) {
            return beginning; // without the cost of compiling the pattern
        }
        Pattern event = Pattern.compile(BEGINNING);
        Matcher start = event.matcher(new String(first, StandardCharsets.UTF_8));
        return start.lookingAt()
                ? new JepsenTextConverter(beginning, event, start.group().contains(" jepsen."))
                : beginning;
    }

    /** The position of the first tab, or of the first space outside brackets and quotes. */
    private static int valueEnd(String text) {
        int depth = 0;
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\t') {
                return i;
            } else if (quoted) {
                i += c == '\\' ? 1 : 0;
                quoted = c != '"';
            } else if (c == ' ' && depth == 0) {
                return i;
            } else {
                quoted = c == '"';
                depth += "([{".indexOf(c) >= 0 ? 1 : ")]}".indexOf(c) >= 0 ? -1 : 0;
            }
        }
        return text.length();
    }

    private String event(String line) {
        Matcher event = beginning.matcher(line);
        if (!event.lookingAt()) {
            boolean passes = line.isBlank()
                    || ((isLog || mayGoOn) && !stray.matcher(line).lookingAt());
            return passes ? "\n" : Edn.print(line) + "\n";
        }
        String process = event.group(1);
        String call = line.substring(event.end());
        String function = call.substring(0, valueEnd(call));
        String rest = call.substring(function.length()).replaceFirst("^ +", "");
        boolean tabbed = rest.startsWith("\t");
        int end = tabbed ? (rest + "\t").indexOf('\t', 1) : valueEnd(rest);
        String error = rest.substring(end).strip();
        mayGoOn = !error.isEmpty() || !process.chars().allMatch(Character::isDigit);
        return "{:process " + process + " :type " + event.group(2) + " :f " + function
                + " :value " + value(process, rest.substring(0, end).strip())
                + (error.isEmpty() ? "" : " :error " + Edn.print(error)) + "}\n";
    }

    /** Returns the value as EDN. The nemesis and other named processes may record free text, which becomes a string. */
    private static String value(String process, String text) {
        if (text.isEmpty()) {
            return "nil";
        }
        if (process.chars().allMatch(Character::isDigit)) {
            return text;
        }
        try {
            return Edn.print(process.equals(":nemesis") ? text : Edn.parse(text));
        } catch (HistoryFormatException e) {
            return Edn.print(text);
        }
    }

    private boolean fill() throws IOException {
        while (at == line.length) {
            String text = reader.readLine();
            if (text == null) {
                return false;
            }
            line = event(text).getBytes(StandardCharsets.UTF_8);
            at = 0;
        }
        return true;
    }

    @Override
    public int read() throws IOException {
        return fill() ? line[at++] & 0xff : -1;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        if (length == 0 || !fill()) {
            return length == 0 ? 0 : -1;
        }
        int count = Math.min(length, line.length - at);
        System.arraycopy(line, at, to, offset, count);
        at += count;
        return count;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
