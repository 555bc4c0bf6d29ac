package dev.faultline.checkers.history;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The fast path for events as Jepsen prints them, {@code {:process 0, :type :invoke, :f :read, :value nil}}, with the
 * keys in any order. It reads bytes directly into columns and allocates neither a map nor an event: one eight-byte
 * comparison recognizes a key, and functions are looked up by their bytes. It leaves unusual events to
 * {@link EdnParser}, which also reports all syntax errors.
 */
final class FastEventScanner {
    /** The result of scanning one event. */
    enum Result {
        ADDED,
        /** The event needs the general parser. */
        UNUSUAL,
        /** The event continues past the end of the buffer. */
        CUT_OFF
    }

    private static final long PROCESS = PackedToken.of("process ");
    private static final long TYPE = PackedToken.of("type ");
    private static final long FUNCTION = PackedToken.of("f ");
    private static final long VALUE = PackedToken.of("value ");
    private static final long TIME = PackedToken.of("time ");
    private static final long INDEX = PackedToken.of("index ");
    private static final long ERROR = PackedToken.of("error ");
    private static final long INVOKE = PackedToken.of("invoke");
    private static final long OK = PackedToken.of("ok");
    private static final long FAIL = PackedToken.of("fail");
    private static final long INFO = PackedToken.of("info");

    /** What newer versions of Jepsen put before each event. */
    private static final byte[] RECORD_TAG = "#jepsen.history.Op".getBytes(StandardCharsets.US_ASCII);

    private static final long TWO = PackedToken.mask(2);
    private static final long FOUR = PackedToken.mask(4);
    private static final long FIVE = PackedToken.mask(5);
    private static final long SIX = PackedToken.mask(6);

    /** A scan that fails within this many bytes of the end of the buffer may only need more input. */
    private static final int NEAR = 64;

    private static final int NO = FastValueScanner.NO;

    private final ByteSource source;
    private final HistoryBuilder builder;
    private final EncodedEventSink sink;
    private final FastValueScanner values;
    private final ByteKeyedTable<Integer> functions = new ByteKeyedTable<>();
    private final ByteKeyedTable<Integer> processes = new ByteKeyedTable<>();

    private final IntArrayList details = new IntArrayList();

    private boolean skips;
    private boolean locatesValue;
    private int locatedExtra = NO;
    private int located;

    private int seen;
    private int type;
    private int process;
    private int function;
    private int value;
    private long time;
    private long index;

    FastEventScanner(ByteSource source, EdnParser parser, HistoryBuilder builder) {
        this(source, parser, builder, builder::append);
    }

    /** A scanner that uses only the tables of the builder, and gives the events to the sink. */
    FastEventScanner(ByteSource source, EdnParser parser, HistoryBuilder builder, EncodedEventSink sink) {
        this.sink = sink;
        this.source = source;
        this.builder = builder;
        this.values = new FastValueScanner(source, parser, builder.values());
    }

    /** From now on values, errors and extras are skipped, and their codes mean nothing. Only the value of that key is {@link #located}. */
    void locateOnly(Keyword key) {
        skips = true;
        locatesValue = key.name().equals("value");
        locatedExtra = builder.values().of(key);
    }

    /** Where the located value of the last event begins; negative if there is none. */
    int located() {
        return located;
    }

    /**
     * Reads the event at the source's position. The caller must mark the source first, and reset it unless the event
     * was added.
     *
     * @throws HistoryFormatException if a value is malformed
     * @throws IllegalArgumentException if the event is inconsistent with earlier events
     */
    Result scan() throws IOException {
        seen = 0;
        located = NO;
        value = ValueInterner.NIL;
        time = -1;
        index = -1;
        values.reset();
        details.clear();
        details.add(ValueInterner.NIL);
        try {
            int end = members(source.at);
            if (end == NO) {
                return source.limit - source.at < NEAR && !source.ended() ? Result.CUT_OFF : Result.UNUSUAL;
            }
            source.at = end;
        } catch (ByteSource.Cut e) {
            return Result.CUT_OFF;
        }
        sink.add(type, process, function, value, time, index, builder.details().number(details));
        return Result.ADDED;
    }

    /** Scans a map and returns the position after its closing brace. Type, process and function are required. */
    private int members(int from) throws IOException {
        byte[] b = source.buffer;
        int tagEnd = from + RECORD_TAG.length;
        int p = b[from] == '#'
                        && tagEnd < source.limit
                        && Arrays.equals(RECORD_TAG, 0, RECORD_TAG.length, b, from, tagEnd)
                ? tagEnd
                : from;
        if (b[p] != '{') {
            return NO;
        }
        p++;
        while (true) {
            while (b[p] == ' ' || b[p] == ',') {
                p++;
            }
            if (b[p] == '}') {
                return (seen & 7) == 7 ? p + 1 : NO;
            }
            source.at = p;
            if (b[p] != ':') {
                return NO;
            }
            p = member(b, p + 1);
            if (p == NO || !(b[p] == ',' || b[p] == '}' || b[p] == ' ')) {
                return NO;
            }
        }
    }

    /** Scans one key and its value, and returns the position after them. A key may occur only once. */
    private int member(byte[] b, int p) throws IOException {
        long word = PackedToken.at(b, p);
        if (word == PROCESS) {
            return first(2) ? process(b, p + 8) : NO;
        }
        if ((word & FIVE) == TYPE) {
            return first(1) ? type(b, p + 5) : NO;
        }
        if ((word & TWO) == FUNCTION) {
            return first(4) ? function(b, p + 2) : NO;
        }
        int end;
        if ((word & SIX) == VALUE) {
            end = first(8) ? value(b, p + 6, locatesValue) : NO;
            value = values.code();
        } else if ((word & FIVE) == TIME) {
            end = first(16) ? values.natural(b, p + 5) : NO;
            time = values.number();
        } else if ((word & SIX) == INDEX) {
            end = first(32) ? values.natural(b, p + 6) : NO;
            index = values.number();
        } else if ((word & SIX) == ERROR) {
            end = first(64) ? value(b, p + 6, false) : NO;
            details.set(0, values.code());
        } else {
            end = extra(b, p);
        }
        return end;
    }

    private int value(byte[] b, int p, boolean locate) throws IOException {
        if (!skips) {
            return values.value(b, p);
        }
        located = locate ? p : located;
        return values.skip(b, p);
    }

    private boolean first(int key) {
        boolean first = (seen & key) == 0;
        seen |= key;
        return first;
    }

    private int type(byte[] b, int p) {
        if (b[p] != ':') {
            return NO;
        }
        long word = PackedToken.at(b, p + 1);
        if ((word & SIX) == INVOKE) {
            type = EventType.INVOKE.ordinal();
            return p + 7;
        }
        if ((word & TWO) == OK) {
            type = EventType.OK.ordinal();
            return p + 3;
        }
        type = (word & FOUR) == FAIL ? EventType.FAIL.ordinal() : EventType.INFO.ordinal();
        return (word & FOUR) == FAIL || (word & FOUR) == INFO ? p + 5 : NO;
    }

    private int process(byte[] b, int p) {
        if (b[p] != ':') {
            int end = values.natural(b, p);
            process = end == NO ? NO : builder.processes().client(values.number());
            return end;
        }
        int end = FastValueScanner.wordEnd(b, p + 1);
        Integer known = processes.find(b, p + 1, end);
        if (known == null) {
            Keyword name = values.keyword(b, p + 1, end);
            if (name == null) {
                return NO;
            }
            known = builder.processes().number(new ProcessId(name));
            processes.put(b, p + 1, end, known);
        }
        process = known;
        return end;
    }

    private int function(byte[] b, int p) {
        if (b[p] != ':') {
            return NO;
        }
        int end = FastValueScanner.wordEnd(b, p + 1);
        Integer known = functions.find(b, p + 1, end);
        if (known == null) {
            Keyword name = values.keyword(b, p + 1, end);
            if (name == null) {
                return NO;
            }
            known = builder.function(name.name());
            functions.put(b, p + 1, end, known);
        }
        function = known;
        return end;
    }

    /** Scans an extra key and its value. */
    private int extra(byte[] b, int p) throws IOException {
        int end = FastValueScanner.wordEnd(b, p);
        int key = values.atom(b, p - 1, end);
        if (key == NO || b[end] != ' ') {
            return NO;
        }
        for (int i = 1; i < details.size(); i += 2) {
            if (details.getInt(i) == key) {
                return NO;
            }
        }
        int after = value(b, end + 1, key == locatedExtra);
        details.add(key);
        details.add(values.code());
        return after;
    }
}
