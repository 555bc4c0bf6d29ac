package dev.faultline.harness.serve;

import dev.faultline.checkers.history.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Counts the outcomes of client operations while the history file grows. It reads each byte only once, and parses only
 * a line's type, process and time, in the harness's own format. It does not count other lines or incomplete ones.
 */
final class LiveOutcomeCounter {
    /** The limit per call. It takes a second at most, and a few calls catch up with a large history. */
    static final long BYTES_MAX = 64L << 20;

    private static final int CHUNK = 1 << 16;
    private static final int LONGEST_LINE = 1 << 20;
    private static final int SECONDS_MAX = 7 * 86_400;
    private static final byte[] BEGINNING = ascii("{:index ");
    private static final byte[] TYPE = ascii(", :type :");
    private static final byte[] PROCESS = ascii(", :process ");
    private static final byte[] TIME = ascii(", :time ");

    private final Path file;
    private long offset;
    private long size;
    private byte[] line = new byte[512];
    private int length;
    private final long[] counts = new long[Outcome.values().length];
    private final int[][] bySecond = new int[Outcome.values().length][64];
    private int seconds;

    LiveOutcomeCounter(Path file) {
        this.file = file;
    }

    /**
     * Continues from the last offset. It starts over if the file has shrunk, and does nothing if the file is missing.
     */
    void advance() throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            size = channel.size();
            if (size < offset) {
                forget();
            }
            long stop = Math.min(size, offset + BYTES_MAX);
            ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
            channel.position(offset);
            while (offset < stop) {
                chunk.clear().limit((int) Math.min(CHUNK, stop - offset));
                int read = channel.read(chunk);
                if (read < 0) {
                    return;
                }
                offset += read;
                take(chunk.array(), read);
            }
        }
    }

    private void forget() {
        offset = 0;
        length = 0;
        seconds = 0;
        Arrays.fill(counts, 0);
        for (int[] some : bySecond) {
            Arrays.fill(some, 0);
        }
    }

    private void take(byte[] bytes, int count) {
        for (int i = 0; i < count; i++) {
            if (bytes[i] == '\n') {
                count();
                length = 0;
            } else if (length < LONGEST_LINE) {
                if (length == line.length) {
                    line = Arrays.copyOf(line, 2 * length);
                }
                line[length++] = bytes[i];
            }
        }
    }

    private void count() {
        int at = skip(0, BEGINNING);
        while (at > 0 && at < length && digit(at)) {
            at++;
        }
        at = at < 0 ? -1 : skip(at, TYPE);
        if (at < 0 || at + 2 >= length) {
            return;
        }
        char first = (char) line[at];
        boolean invocation = first == 'i' && line[at + 2] == 'v';
        int process = indexOf(PROCESS, at);
        if (invocation || process < 0 || (process < length && !digit(process))) {
            return;
        }
        if (first == 'o' || first == 'f' || first == 'i') {
            Outcome outcome = first == 'o' ? Outcome.OK : first == 'f' ? Outcome.FAIL : Outcome.INFO;
            counts[outcome.ordinal()]++;
            countSecond(outcome, indexOf(TIME, process));
        }
    }

    private void countSecond(Outcome outcome, int time) {
        long nanos = 0;
        for (int at = time; at > 0 && at < length && digit(at) && nanos < Long.MAX_VALUE / 10 - 9; at++) {
            nanos = nanos * 10 + line[at] - '0';
        }
        long second = nanos / 1_000_000_000;
        if (time < 0 || second >= SECONDS_MAX) {
            return;
        }
        seconds = Math.max(seconds, (int) second + 1);
        if (seconds > bySecond[0].length) {
            for (int i = 0; i < bySecond.length; i++) {
                bySecond[i] = Arrays.copyOf(bySecond[i], 2 * seconds);
            }
        }
        bySecond[outcome.ordinal()][(int) second]++;
    }

    private boolean digit(int at) {
        return line[at] >= '0' && line[at] <= '9';
    }

    /** Returns the index after the expected bytes, or -1 if they do not match here. */
    private int skip(int at, byte[] expected) {
        int end = at + expected.length;
        return end <= length && Arrays.equals(line, at, end, expected, 0, expected.length) ? end : -1;
    }

    /** Finds these bytes, which must begin with a comma, outside strings. Returns the index after them, or -1. */
    private int indexOf(byte[] wanted, int from) {
        boolean quoted = false;
        for (int at = from; at < length; at++) {
            if (quoted && line[at] == '\\') {
                at++;
            } else if (line[at] == '"') {
                quoted = !quoted;
            } else if (!quoted && line[at] == ',' && skip(at, wanted) > 0) {
                return at + wanted.length;
            }
        }
        return -1;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    long count(Outcome outcome) {
        return counts[outcome.ordinal()];
    }

    /** The fraction of the history that has been read. */
    double read() {
        return size == 0 ? 1 : (double) offset / size;
    }

    /** The number of seconds up to the last completion, including a partial one. */
    int seconds() {
        return seconds;
    }

    /** The number of completions with this outcome in each second of the range; 0 for future seconds. */
    int[] endedIn(int from, int to, Outcome outcome) {
        int[] all = bySecond[outcome.ordinal()];
        int[] some = new int[to - from];
        for (int i = from; i < Math.min(to, all.length); i++) {
            some[i - from] = all[i];
        }
        return some;
    }
}
