package dev.faultline.checkers.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a history event by event: maps one after another, or inside one vector or list, in EDN or JSON, or a line of text for each.
 * Usual events are read by {@link EventScanner}, all others as general values.
 */
final class HistoryReader {
    /** After so many bytes it is clear how long events are. */
    private static final int SAMPLE_BYTES = 1 << 20;

    /** A shorter file is read before other threads would have warmed up. */
    private static final int PARALLEL_BYTES = 2 << 20;

    private final ReadAhead ahead;
    private final ByteSource source;
    private final ValueParser parser;

    private final Wrapper wrapper;

    /** Whether the events are a part of a map, and the source is there. */
    private final boolean isInside;

    private final @Nullable EventScanner scanner;
    private final HistoryBuilder builder;
    private final Spelling spelling;
    private final FieldMapping mapping;
    private final boolean isPlume;

    /** What the records are, where each is a whole call. */
    private final @Nullable Calls calls;

    private final long bytes;

    /** After so many bytes, room is made for the events to come. */
    private long nextEstimate = SAMPLE_BYTES;

    private long line;
    private boolean insideEvent;

    /** The rank of the event whose place is asked for. */
    private int sought = -1;

    private long soughtLine;
    private long soughtColumn;

    private HistoryReader(InputStream in, String file, long bytes, Set<String> ignored, Spelling spelling)
            throws IOException {
        this.ahead = new ReadAhead(TabbedText.of(PlainText.of(in)));
        // The size of a compressed file says little about the buffer that its text needs.
        this.source = new ByteSource(ahead, file, file.endsWith(".gz") ? Integer.MAX_VALUE : bytes);
        this.builder = new HistoryBuilder(ignored);
        this.bytes = bytes;
        this.spelling = spelling;
        this.mapping = new FieldMapping(spelling);
        source.skipByteOrderMark();
        source.fillUp();
        this.isPlume = PlumeText.is(source);
        boolean isBracketed = "{[(".indexOf(source.peek()) >= 0; // which spares loading the table parser
        TableParser table = isBracketed || isPlume ? null : TableParser.of(source, mapping);
        if (table != null || JsonParser.isJson(source)) {
            this.parser = table == null ? new JsonParser(source) : table;
            this.scanner = null;
        } else {
            EdnParser edn = new EdnParser(source);
            this.parser = edn;
            this.scanner = spelling.isUsual() ? new EventScanner(source, edn, builder) : null;
        }
        this.wrapper = new Wrapper(source, parser);
        this.isInside = table == null && wrapper.enter();
        boolean whole = table == null ? beginsWithCall() : table.hasWholeCalls();
        this.calls = whole ? new Calls(builder, spelling) : null;
    }

    /** Whether the first record is a whole call. Nothing is consumed. */
    private boolean beginsWithCall() throws IOException {
        source.mark();
        try {
            int c = parser.skipBlank();
            if (parser.isOpening(c)) {
                source.next();
                parser.skipBlank();
            }
            return CallFields.isCall(mapping.call(parser.event(parser.value())));
        } catch (HistoryFormatException | IllegalArgumentException | ByteSource.Cut e) {
            return false; // what is wrong is told when it is read
        } finally {
            source.reset();
            parser.restart();
        }
    }

    static History read(Path file, Set<String> ignored) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString(), Files.size(file), ignored);
        }
    }

    /** The complaint about the event of that rank, with the line and column where it begins. */
    static HistoryFormatException wrong(Path file, Set<String> ignored, Spelling spelling, int rank, String expectation)
            throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            HistoryReader reader = new HistoryReader(in, file.toString(), Files.size(file), ignored, spelling);
            reader.sought = rank;
            reader.readAll();
            if (reader.calls != null) {
                return reader.calls.wrongEvent(file.toString(), rank, expectation);
            }
            return new HistoryFormatException(file.toString(), reader.soughtLine, reader.soughtColumn, expectation);
        }
    }

    /** The history in a stream of some {@code bytes}; the number is not trusted. */
    static History read(InputStream in, String file, long bytes, Set<String> ignored) throws IOException {
        return read(in, file, bytes, ignored, Spelling.USUAL);
    }

    static History read(InputStream in, String file, long bytes, Set<String> ignored, Spelling spelling)
            throws IOException {
        HistoryReader reader = new HistoryReader(in, file, bytes, ignored, spelling);
        reader.readAll();
        return reader.finish();
    }

    static Recovered recover(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new HistoryReader(in, file.toString(), Files.size(file), Set.of(), Spelling.USUAL).recover();
        }
    }

    private History finish() {
        if (calls == null && !(parser instanceof EdnParser)) { // EDN is Jepsen's format, which has nanoseconds.
            builder.convertEpochTimes();
        }
        Origin.Format format = isPlume ? Origin.Format.PLUME : Origin.Format.EVENTS;
        Origin origin = calls == null ? new Origin(format, builder.unreadFields(), spelling, null) : calls.origin();
        Set<String> ignored = new LinkedHashSet<>(origin.ignoredFields());
        ignored.addAll(wrapper.ignored());
        return builder.finish()
                .withOrigin(new Origin(origin.format(), List.copyOf(ignored), spelling, origin.readsLeftOut()));
    }

    private Recovered recover() throws IOException {
        try {
            readAll();
        } catch (HistoryFormatException e) {
            if (!wasCutOff()) {
                throw e;
            }
            tellCalls();
            String dropped = "line " + line + ": the last event is incomplete and was dropped";
            return new Recovered(finish(), Optional.of(dropped));
        }
        return new Recovered(finish(), Optional.empty());
    }

    /**
     * Whether the input ended inside an event, be it in the middle of a word, on the line on which the event began. A killed
     * writer tears its last line and no other: an event that swallows the lines after it is damage, not a tear.
     */
    private boolean wasCutOff() throws IOException {
        return insideEvent && source.peek() == ByteSource.END && source.line() == line;
    }

    private void readAll() throws IOException {
        try (ahead) {
            readRecords();
        }
    }

    private void readRecords() throws IOException {
        if (StoredTest.is(source.buffer, source.at, source.limit)) {
            readStoredTest();
            return;
        }
        if (isPlume) {
            PlumeText.read(source, builder);
            return;
        }
        if (isInside) {
            readWrapped();
        }
        for (int c = parser.skipBlank(); c != ByteSource.END; c = parser.skipBlank()) {
            if (parser.isOpening(c)) {
                readUntil(c == '[' ? ']' : ')');
            } else if (isInside && wrapper.enter()) {
                readWrapped();
            } else {
                readEvent();
            }
        }
        if (!source.ended()) {
            throw source.expected("a record or the end of the file");
        }
        String unseen = mapping.unseen();
        if (unseen != null) {
            throw new HistoryFormatException(
                    source.file(), 1, 1, "expected some record to have the specified field \"" + unseen + "\"");
        }
        tellCalls();
    }

    private void readWrapped() throws IOException {
        do {
            readUntil(']');
        } while (wrapper.nextList());
    }

    private void readStoredTest() throws IOException {
        try {
            StoredTest.read(source.rest(), builder);
        } catch (IllegalArgumentException e) {
            throw new HistoryFormatException(source.file(), 1, 1, String.valueOf(e.getMessage())); // there are no lines
        }
    }

    private void tellCalls() {
        if (calls != null) {
            calls.tell(source.file());
        }
    }

    private void readUntil(char close) throws IOException {
        source.next();
        int c = parser.skipBlank();
        while (c != close) {
            readEvent();
            c = parser.skipBlank();
        }
        source.next();
    }

    private void readEvent() throws IOException {
        line = source.line();
        if (builder.size() == sought) {
            soughtLine = line;
            soughtColumn = source.column();
        }
        insideEvent = true;
        if (!ahead.appendParsed(builder, source) && (calls != null || scanner == null || !scanned(scanner))) {
            readUnusualEvent();
        }
        insideEvent = false;
        if (calls == null && source.consumed() > nextEstimate) {
            prepareForMore();
        }
    }

    /** The file is long: other cores help from here on, and room is made for up to eight times what has been read. */
    private void prepareForMore() {
        boolean worthwhile = Math.max(bytes, source.consumed()) > PARALLEL_BYTES;
        if (worthwhile && sought < 0 && spelling.isUsual() && !(parser instanceof TableParser)) {
            ahead.start(parser instanceof JsonParser);
        }
        nextEstimate = 8 * source.consumed();
        builder.reserve(1.03 * Math.min(bytes, nextEstimate) / source.consumed());
    }

    /** Whether the event was read the fast way; else nothing was. */
    private boolean scanned(EventScanner fast) throws IOException {
        try {
            while (true) {
                source.mark();
                EventScanner.Result result = fast.scan();
                if (result == EventScanner.Result.ADDED) {
                    source.releaseMark();
                    return true;
                }
                source.reset();
                parser.restart();
                if (result == EventScanner.Result.UNUSUAL || !source.fill()) {
                    return false;
                }
            }
        } catch (IllegalArgumentException e) {
            source.reset();
            throw new HistoryFormatException(source.file(), line, source.column(), String.valueOf(e.getMessage()));
        } finally {
            source.releaseMark();
        }
    }

    private void readUnusualEvent() throws IOException {
        long column = source.column();
        Object value = parser.value();
        insideEvent = false;
        try {
            if (calls == null) {
                builder.append(mapping.event(parser.event(value)));
            } else {
                calls.add(mapping.call(parser.event(value)), line, column);
            }
        } catch (IllegalArgumentException e) {
            throw new HistoryFormatException(source.file(), line, column, String.valueOf(e.getMessage()));
        }
    }
}
