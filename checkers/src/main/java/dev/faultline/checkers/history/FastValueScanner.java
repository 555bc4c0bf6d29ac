package dev.faultline.checkers.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The fast path that reads event values directly from bytes into codes. It parses numbers in place and looks up
 * keywords and strings by their bytes. It leaves unusual values, such as sets, ratios and strings with escapes, to
 * {@link EdnParser}. The scanning methods store their result in {@link #code} or {@link #number}, and return the
 * position after the value.
 */
final class FastValueScanner {
    /** Returned instead of a position or code if the fast path cannot read the input. */
    static final int NO = -1;

    private static final long NIL = PackedToken.of("nil");
    private static final long THREE = PackedToken.mask(3);
    private static final int DEPTH_MAX = 16;
    private static final int DIGITS_MAX = 18;
    private static final int SMALL_DIGITS = 8;

    /** By ASCII code: whether the byte ends a token. */
    private static final boolean[] ENDS = new boolean[128];

    static {
        for (int c = 0; c < ENDS.length; c++) {
            ENDS[c] = EdnSyntax.endsToken(c);
        }
    }

    private final ByteSource source;
    private final EdnParser parser;
    private final ValueInterner values;
    private final ByteKeyedTable<Integer> atoms = new ByteKeyedTable<>();

    /** A direct-mapped cache of short keywords and their codes, indexed by six bits of their hash. */
    private final long[] shortWords = new long[64];

    private final int[] shortCodes = new int[64];

    /** The elements of the vectors that are open, innermost last. */
    private int[] elements = new int[64];

    private int open;

    private long number;
    private int code;

    FastValueScanner(ByteSource source, EdnParser parser, ValueInterner values) {
        this.source = source;
        this.parser = parser;
        this.values = values;
    }

    /** Forgets vectors that were cut off. */
    void reset() {
        open = 0;
    }

    /** The whole number that was just read. */
    long number() {
        return number;
    }

    /** The code of the value that was just read. */
    int code() {
        return code;
    }

    static int wordEnd(byte[] b, int p) {
        int end = p;
        while (b[end] < 0 || !ENDS[b[end]]) {
            end++;
        }
        return end;
    }

    /** Returns the keyword, or null if it is invalid or may continue past the end of the buffer. */
    @Nullable
    Keyword keyword(byte[] b, int from, int to) {
        if (to >= source.limit) {
            return null;
        }
        String name = new String(b, from, to - from, StandardCharsets.UTF_8);
        return Keyword.isValid(name) ? Keyword.of(name) : null;
    }

    /** Scans a non-negative integer into {@link #number}. */
    int natural(byte[] b, int from) {
        int p = from;
        long sum = 0;
        while (b[p] >= '0' && b[p] <= '9') {
            sum = sum * 10 + b[p++] - '0';
        }
        number = sum;
        return p > from && p - from <= DIGITS_MAX && p < source.limit ? p : NO;
    }

    /** The code of a keyword, or of a string without escapes, quotes included; NO for anything else. */
    int atom(byte[] b, int from, int to) {
        Integer known = atoms.find(b, from, to);
        if (known != null) {
            return known;
        }
        if (to >= source.limit) {
            return NO;
        }
        Object parsed = b[from] == ':'
                ? keyword(b, from + 1, to)
                : new String(b, from + 1, to - from - 2, StandardCharsets.UTF_8);
        if (parsed == null || (parsed instanceof Keyword keyword && isReserved(keyword.name()))) {
            return NO;
        }
        int atom = values.of(parsed);
        atoms.put(b, from, to, atom);
        return atom;
    }

    /** The code of a keyword of up to eight bytes, such as the {@code :append} of every transaction, found by one comparison. */
    private int shortKeyword(byte[] b, int from, int to) {
        long word = PackedToken.at(b, from) << (Byte.SIZE * (Long.BYTES - (to - from)));
        int slot = (int) ((word * 0x9E3779B97F4A7C15L) >>> 58);
        if (shortWords[slot] != word || shortCodes[slot] == NO) {
            shortWords[slot] = word;
            shortCodes[slot] = atom(b, from, to);
        }
        return shortCodes[slot];
    }

    /**
     * Whether the name is a standard event key. Such a key gets here if no space follows it, and must not become an
     * extra key. These names are rare as values, so leaving them to the parser costs little.
     */
    private static boolean isReserved(String name) {
        return switch (name) {
            case "process", "type", "f", "value", "time", "index", "error" -> true;
            default -> false;
        };
    }

    /**
     * Skips a value by counting brackets. A value with an escape, a comment or a leading {@code #} is parsed instead.
     */
    int skip(byte[] b, int from) throws IOException {
        int depth = 0;
        int p = from;
        do {
            byte c = b[p++];
            if (c < 0 || !ENDS[c]) {
                if (c == '#' && depth == 0) {
                    return anyValue(from);
                }
                p = wordEnd(b, p);
            } else if (c == '[' || c == '{' || c == '(') {
                depth++;
            } else if (depth > 0 && (c == ']' || c == '}' || c == ')')) {
                depth--;
            } else if (c == '"') {
                p = plainEnd(b, p);
                if (b[p++] != '"') {
                    return anyValue(from);
                }
            } else if (depth == 0 || (c != ' ' && c != ',')) {
                return anyValue(from);
            }
        } while (depth > 0);
        code = ValueInterner.NIL;
        return p;
    }

    int value(byte[] b, int p) throws IOException {
        return value(b, p, 0);
    }

    private int value(byte[] b, int p, int depth) throws IOException {
        byte lead = b[p];
        int end = NO;
        if (lead >= '0' && lead <= '9') {
            end = natural(b, p);
            code = values.of(number);
        } else if (lead == 'n' && (PackedToken.at(b, p) & THREE) == NIL) {
            end = p + 3;
            code = ValueInterner.NIL;
        } else if (lead == '-') {
            end = natural(b, p + 1);
            code = values.of(-number);
        } else if (lead == '[' && depth < DEPTH_MAX) {
            return vector(b, p + 1, depth + 1);
        } else if (lead == ':') {
            end = wordEnd(b, p + 1);
            code = end - p <= Long.BYTES ? shortKeyword(b, p, end) : atom(b, p, end);
            end = code == NO ? NO : end;
        } else if (lead == '"') {
            end = string(b, p + 1);
            return end == NO ? anyValue(p) : end;
        }
        return end == NO || b[end] < 0 || !ENDS[b[end]] ? anyValue(p) : end;
    }

    /** The first quote, backslash or control character. */
    private static int plainEnd(byte[] b, int from) {
        int p = from;
        while ((b[p] >= ' ' && b[p] != '"' && b[p] != '\\') || b[p] < 0) {
            p++;
        }
        return p;
    }

    private int string(byte[] b, int from) {
        int p = plainEnd(b, from);
        if (b[p] != '"' || p >= source.limit) {
            return NO;
        }
        code = atom(b, from - 1, p + 1);
        return code == NO ? NO : p + 1;
    }

    private int vector(byte[] b, int from, int depth) throws IOException {
        int base = open;
        int next = base;
        int p = from;
        for (int c = b[p]; c != ']'; c = b[p]) {
            if (c == ' ' || c == ',') {
                p++;
                continue;
            }
            int end = p;
            int element = 0;
            for (; c >= '0' && c <= '9'; c = b[++end]) {
                element = 10 * element + c - '0';
            }
            if (end > p && end - p <= SMALL_DIGITS && (c == ' ' || c == ']')) {
                element = ValueInterner.small(element); // Long vectors mostly hold such numbers.
                p = end;
            } else {
                open = next;
                p = value(b, p, depth);
                element = code;
            }
            if (next == elements.length) {
                elements = Arrays.copyOf(elements, 2 * next);
            }
            elements[next++] = element;
        }
        code = values.vector(elements, base, next - base);
        open = base;
        return p + 1;
    }

    /** Reads the value at that position with the general parser. */
    private int anyValue(int p) throws IOException {
        source.at = p;
        code = values.of(parser.value());
        return source.at;
    }
}
