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
 * A history as people read it, {@code history.txt}: process, type, function, value and perhaps an error, with tabs between, or with the blanks
 * that an editor made of them; or the same lines out of Jepsen's log. Each line
 * becomes the event that it tells of, on a line of the same number. An error may go on over lines, which become empty ones. Any other
 * line of {@code history.txt} becomes a string, which the reader refuses with the number of its line.
 */
final class TabbedText extends InputStream {
    private static final int LOOK_AHEAD = 256;

    /** What Jepsen's log has before an event. */
    private static final String LOGGED = "(?:[\\dA-Z][^\"\\n]*? jepsen\\.(?:util|print)(?: -|:)? )??";

    /** Process and type. Whatever begins so is an event: one that was passed over would change the verdict. */
    private static final String BEGINNING =
            "\uFEFF?[\t ]*" + LOGGED + "([^\\s\"{\\[(;]+)[\t ]+(:(?i:invoke|ok|fail|info))(?:[\t ]+|$)";

    /** How a damaged event begins, or one in another notation. */
    private static final String STRAY = "\\d+(\\t|[\\t ]+:|\\s*$)|\\[?\\{.*[:\"]process\\b";

    private static final String STRAY_IN_LOG = ".* jepsen\\.(util|print)( -|:)? \\d+(\\t|[\\t ]+:)";

    private final Pattern beginning;
    private final Pattern stray;
    private final boolean isLog;

    /** Whether the last event ended in free text, which may go on over lines. */
    private boolean mayGoOn;

    private final BufferedReader reader;
    private byte[] line = new byte[0];
    private int at;

    private TabbedText(InputStream in, Pattern beginning, boolean isLog) {
        this.isLog = isLog;
        this.stray = Pattern.compile(isLog ? STRAY_IN_LOG : STRAY);
        this.beginning = beginning;
        this.reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** The events of such a file; any other as it is. */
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
                ? new TabbedText(beginning, event, start.group().contains(" jepsen."))
                : beginning;
    }

    /** The first tab, or the first blank outside brackets and quotes. */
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

    /** What the nemesis did, or another process that may be no client, can be told in words that are no data. */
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
