package dev.faultline.checkers.history;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads a map that wraps a history under a key such as {@code history}, and leaves the history's lists to the caller.
 * It never silently skips another field that contains records: it rejects a list of operations, and reports any other
 * such field as ignored.
 */
final class WrappedHistoryReader {
    /** Common keys for the history in a wrapper map. */
    private static final Set<String> HOLDERS = Set.of("history", "events", "operations", "ops", "calls", "records");

    private static final Set<FieldRole> OF_RECORD = EnumSet.of(FieldRole.PROCESS, FieldRole.FUNCTION, FieldRole.START);

    private record Field(@Nullable Object key, @Nullable Object value, long line, long column) {}

    private final ByteSource source;
    private final ValueParser parser;
    private final Set<String> ignored = new LinkedHashSet<>();

    WrappedHistoryReader(ByteSource source, ValueParser parser) {
        this.source = source;
        this.parser = parser;
    }

    /** The names of the fields whose records were not read. */
    Set<String> ignored() {
        return ignored;
    }

    /** Advances to the first list of the history if a wrapper map comes next, and otherwise consumes nothing. */
    boolean enter() throws IOException {
        source.fillUp();
        source.mark();
        List<Field> before = new ArrayList<>();
        boolean found = false;
        try {
            if (parser.skipBlank() == '{') {
                source.next();
                while (!found && parser.skipBlank() != '}') {
                    Object key = key();
                    if (OF_RECORD.contains(FieldRole.of(key))) {
                        break; // The map is itself an event.
                    }
                    found = isAtList(key);
                    if (!found) {
                        before.add(field(key));
                    }
                }
            }
        } catch (HistoryFormatException | ByteSource.Cut e) {
            found = false; // The reader reports the error later.
        } finally {
            parser.restart();
            if (found) {
                source.releaseMark();
            } else {
                source.reset();
            }
        }
        if (found) {
            before.forEach(this::passOver);
        }
        return found;
    }

    /** After a list, goes to the next list of the history in the same map, or else to the end of that map. */
    boolean nextList() throws IOException {
        for (int c = parser.skipBlank(); c != '}'; c = parser.skipBlank()) {
            if (c == ByteSource.END) {
                throw source.expected("} at the end of the map that holds the history, but the input ends");
            }
            Object key = key();
            if (isAtList(key) && beginsWithMap()) {
                return true;
            }
            passOver(field(key));
        }
        source.next();
        return false;
    }

    private @Nullable Object key() throws IOException {
        Object key = parser.value();
        if (parser.skipBlank() == ':' && key instanceof String) {
            source.next();
        }
        return key;
    }

    private boolean isAtList(@Nullable Object key) throws IOException {
        return parser.skipBlank() == '[' && HOLDERS.contains(EventCodec.word(key)) && !isAtSteps();
    }

    /** Whether the list that begins here holds lists, as the {@code ops} of a transaction do. */
    private boolean isAtSteps() {
        int next = source.at + 1;
        while (next < source.limit && Character.isWhitespace(source.buffer[next])) {
            next++;
        }
        return next < source.limit && source.buffer[next] == '[';
    }

    private boolean beginsWithMap() throws IOException {
        source.fillUp();
        source.mark();
        try {
            source.next();
            return parser.skipBlank() == '{';
        } catch (ByteSource.Cut e) {
            return true;
        } finally {
            source.reset();
        }
    }

    private Field field(@Nullable Object key) throws IOException {
        long line = source.line();
        long column = source.column();
        return new Field(key, parser.value(), line, column);
    }

    private void passOver(Field field) {
        String name = FieldRole.name(field.key()).text();
        if (field.value() instanceof List<?> list && list.stream().anyMatch(WrappedHistoryReader::isOperation)) {
            throw source.expected(
                    field.line(),
                    field.column(),
                    "all operations in the list of the history, but " + Edn.print(ByteSource.shown(name))
                            + " has more; move them there, or remove that field");
        }
        if (hasRecords(field.value())) {
            ignored.add(name);
        }
    }

    private static boolean isOperation(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> map)) {
            return false;
        }
        boolean ofClient = map.entrySet().stream()
                .anyMatch(entry -> FieldRole.of(entry.getKey()) == FieldRole.PROCESS
                        && !EventCodec.word(entry.getValue()).equals("nemesis"));
        return ofClient && map.keySet().stream().anyMatch(key -> FieldRole.of(key) == FieldRole.FUNCTION);
    }

    private static boolean hasRecords(@Nullable Object value) {
        if (value instanceof Map<?, ?> map) {
            return isOperation(map) || map.values().stream().anyMatch(WrappedHistoryReader::hasRecords);
        }
        return value instanceof Collection<?> items
                && items.stream().anyMatch(item -> item instanceof Map || hasRecords(item));
    }
}
