package dev.faultline.checkers.history;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of one call record, indexed by their {@link Part meaning}, including those nested in its input and output
 * maps. An unrecognized or duplicate field is ignored: its name is recorded, and its value is kept as an extra key.
 */
final class CallFields {
    /** The fields that are recognized in a map of arguments. */
    private static final Set<Part> IN_INPUT =
            EnumSet.of(Part.FUNCTION, Part.KEY, Part.VALUE, Part.OLD, Part.NEW, Part.TTL, Part.LEASE, Part.PROCESS);

    private static final Set<Part> FLAGS =
            EnumSet.of(Part.OK, Part.UNKNOWN, Part.FOUND, Part.MISSING, Part.SWAPPED, Part.COMMITTED, Part.ABORTED);

    /** An HTTP status as text, such as {@code 200 OK}. */
    static final Pattern STATUS_LINE = Pattern.compile("[1-5]\\d\\d( .*)?");

    /**
     * One field.
     *
     * @param holder the name of the field whose map it is in; empty at the top of the record
     */
    private record Field(
            String holder,
            @Nullable Object key,
            Part.Name name,
            @Nullable Object value) {
        String path() {
            return holder.isEmpty() ? name.text() : holder + "." + name.text();
        }
    }

    private final Map<Part, Field> fields = new EnumMap<>(Part.class);
    private final Map<Object, @Nullable Object> extra = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>(0);
    private final Spelling spelling;
    private boolean hasWrappedOutput;

    CallFields(Map<?, ?> record, Spelling spelling) {
        this.spelling = spelling;
        List<Field> late = new ArrayList<>(2);
        for (Field field : fieldsOf("", record)) {
            Part part = field.name.part();
            if (part == Part.RETURN || part == Part.RESPONSE || part == Part.TYPE || part == Part.TIME) {
                late.add(part == Part.RETURN ? 0 : late.size(), field);
            } else {
                add(part, field);
            }
        }
        late.forEach(this::addAmbiguous);
    }

    /** Whether a map is a call record rather than an event, which has a single time and a type. */
    static boolean isCall(Map<?, ?> map) {
        boolean starts = false;
        boolean ends = false;
        boolean event = false;
        boolean timed = false;
        boolean lasts = false;
        boolean startsAtText = false;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Part part = Part.of(entry.getKey());
            Object value = entry.getValue();
            starts |= part == Part.START && (value == null || CallTimes.isTime(value));
            ends |= (part == Part.END || part == Part.RETURN || part == Part.DURATION)
                    && (value == null || CallTimes.isTime(value));
            timed |= part == Part.TIME && CallTimes.isTime(value);
            lasts |= part == Part.DURATION;
            // The reader rejects such a time later, with a message about the time.
            startsAtText |= part == Part.START
                    && value instanceof String text
                    && text.chars().anyMatch(Character::isDigit);
            if ((part == Part.TYPE || part == Part.STATUS) && "invoke".equals(EventCodec.word(value))) {
                return false;
            }
            event |= part == Part.TYPE && CallWords.outcome(value) != null;
        }
        return starts ? ends || !event : ((timed && lasts) || startsAtText) && !event;
    }

    /** The fields of a map, those with rare names last. */
    private static List<Field> fieldsOf(String holder, Map<?, ?> map) {
        List<Field> all = new ArrayList<>(map.size());
        int known = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            Part.Name name = Part.name(entry.getKey());
            all.add(name.isRare() ? all.size() : known++, new Field(holder, entry.getKey(), name, entry.getValue()));
        }
        return all;
    }

    private void add(@Nullable Part part, Field field) {
        Object value = field.value;
        boolean isValue = part == Part.VALUE || part == Part.ARGUMENT || part == Part.RESULT;
        if (part == null) {
            ignore(field);
        } else if (!isValue && value instanceof String text && text.isBlank()) {
            put(part, with(field, null));
        } else if (part == Part.ARGUMENTS) {
            put(
                    Part.ARGUMENT,
                    value instanceof List<?> list && list.size() < 2
                            ? with(field, list.isEmpty() ? null : list.get(0))
                            : field);
        } else if ((part == Part.START || part == Part.END) && isWord(value)) {
            add(part == Part.START ? Part.FUNCTION : Part.STATUS, field);
        } else if (part == Part.FUNCTION && value instanceof Map) {
            put(Part.ARGUMENT, field);
        } else if (part == Part.STATUS && value instanceof Boolean) {
            add(Part.OK, field);
        } else if (part == Part.STATUS
                && value instanceof String text
                && STATUS_LINE.matcher(text).matches()) {
            add(part, with(field, Long.valueOf(text.substring(0, 3))));
        } else if (FLAGS.contains(part) && value != null) {
            addFlag(part, field);
        } else if (part == Part.STATUS && value != null && get(part) != null) {
            addStatus(field);
        } else if (part == Part.RESULT && value != null && get(part) != null) {
            addResult(field);
        } else {
            put(part, field);
        }
    }

    /** Adds a flag. If two flags have the same meaning, the weaker claim wins. */
    private void addFlag(Part part, Field field) {
        Boolean flag = CallWords.flag(field.value);
        if (flag == null) {
            add(part == Part.OK ? Part.STATUS : null, field);
        } else if (get(part) == null || flag == (part == Part.UNKNOWN)) {
            fields.put(part, with(field, flag));
        }
    }

    /**
     * Adds a second status, such as an HTTP code after an outcome. The first status wins, unless it says only that a
     * response arrived.
     */
    private void addStatus(Field second) {
        Object first = get(Part.STATUS);
        boolean isKnown = CallWords.outcome(second.value) != null || CallWords.saysAbsent(second.value);
        boolean saysLess = CallWords.outcome(first) == Outcome.OK
                || (first instanceof Long
                        && !CallWords.saysAbsent(first)
                        && CallWords.outcome(second.value) != Outcome.OK);
        if (!isKnown) {
            ignore(second);
        } else if (saysLess || CallWords.saysAbsent(second.value)) {
            fields.put(Part.STATUS, second);
        }
    }

    /** Adds a second result. One of the two may be the status, as in {@code "result": "ok", "output": 3}. */
    private void addResult(Field second) {
        if (CallWords.isStatus(get(Part.RESULT))) {
            move(Part.RESULT, Part.STATUS);
            put(Part.RESULT, second);
        } else if (CallWords.isStatus(second.value)) {
            add(Part.STATUS, second);
        } else {
            put(Part.RESULT, second);
        }
    }

    /** Adds a field whose meaning depends on which other fields the record has. */
    private void addAmbiguous(Field field) {
        Object value = field.value;
        boolean lacksEnd = !has(Part.END) && (field.name.part() == Part.RETURN || !has(Part.DURATION));
        if (field.name.part() == Part.TIME) {
            add(!has(Part.START) && has(Part.DURATION) ? Part.START : null, field);
        } else if (field.name.part() == Part.TYPE) {
            add(CallWords.outcome(value) != null && !has(Part.STATUS) ? Part.STATUS : Part.FUNCTION, field);
        } else if (lacksEnd && (CallTimes.isTime(value) || (value == null && field.name.part() == Part.RETURN))) {
            put(Part.END, field);
        } else {
            add(Part.RESULT, field);
        }
    }

    private void put(Part part, Field field) {
        Field before = fields.get(part);
        if (before == null || before.value == null) {
            fields.put(part, field);
        } else if (!before.value.equals(field.value)) {
            ignore(field);
        }
    }

    private void ignore(Field field) {
        if (field.value != null) {
            ignored.add(field.path());
            keep(field);
        }
    }

    /** Keeps a field as an extra key, so that checkers and {@code --key-by} find it under its original name. */
    private void keep(Field field) {
        String text = field.name.text();
        extra.putIfAbsent(
                field.key instanceof Keyword ? field.key : Keyword.isValid(text) ? Keyword.of(text) : text,
                field.value);
    }

    /** Ignores a field whose meaning does not apply to this call, unless it was left unset or only confirms a success. */
    void ignore(Part part) {
        Field field = fields.remove(part);
        if (field != null
                && (part == Part.COMMITTED ? Boolean.FALSE.equals(field.value) : !CallWords.isZero(field.value))) {
            ignore(field);
        }
    }

    /** Gives a field another meaning. */
    void move(Part from, Part to) {
        Field field = fields.remove(from);
        if (field != null) {
            add(to, field);
        }
    }

    /** Takes the arguments out of their map, unless the map is itself the value that was written. */
    void unwrapInput() {
        Field input = fields.get(Part.ARGUMENT);
        if (input == null || !(input.value instanceof Map<?, ?> map)) {
            return;
        }
        List<Field> inner = fieldsOf(input.name.text(), map);
        boolean wraps = inner.isEmpty() || get(Part.FUNCTION) == null || "cas".equals(function());
        for (Field field : inner) {
            wraps |= IN_INPUT.contains(field.name.part()) && !field.name.isRare();
        }
        if (!wraps) {
            return;
        }
        fields.remove(Part.ARGUMENT);
        if (get(Part.FUNCTION) == null && inner.size() == 1 && inner.get(0).name.part() == null) {
            Field variant = inner.get(0); // {"Put": {"key": "a", "value": 1}}
            fields.put(Part.FUNCTION, with(input, variant.name.text()));
            fields.put(Part.ARGUMENT, variant);
            unwrapInput();
            return;
        }
        for (Field field : inner) {
            Part part = field.name.part() == Part.TYPE ? Part.FUNCTION : field.name.part();
            if (part == Part.VALUE || part == Part.ARGUMENT) {
                put(Part.VALUE, field);
            } else {
                add(IN_INPUT.contains(part) ? part : null, field);
            }
        }
    }

    /**
     * Takes the result and the outcome out of their map, unless the map is itself the value that was read.
     *
     * @param mayBeValue whether the call returns a value, which a field that the user named holds as it is
     */
    void unwrapOutput(boolean mayBeValue, Set<Object> written) {
        Field output = fields.get(Part.RESULT);
        if (output == null || !(output.value instanceof Map<?, ?> map)) {
            return;
        }
        if (written.contains(map) || isWatchedWrite(map) || (mayBeValue && output.key instanceof Part.Name)) {
            return;
        }
        List<Field> inner = fieldsOf(output.name.text(), map);
        if (mayBeValue
                && !inner.isEmpty()
                && inner.stream().noneMatch(field -> isOfOutput(field) && !field.name.isRare())) {
            return;
        }
        fields.remove(Part.RESULT);
        hasWrappedOutput = true;
        for (Field field : inner) {
            Part part = field.name.part();
            if (part == Part.VALUE || part == Part.RESULT) {
                put(Part.RESULT, field);
            } else if (part == Part.TYPE && CallWords.isStatus(field.value)) {
                add(Part.STATUS, field);
            } else {
                add(
                        isOfOutput(field) || part == Part.KEY || part == Part.TTL || part == Part.LEASE ? part : null,
                        field);
            }
        }
    }

    /** Whether a reply lists the changes of a revision. The model of watches needs it as a whole. */
    static boolean isWatchedWrite(@Nullable Object reply) {
        return reply instanceof Map<?, ?> map
                && named(map, "changes") instanceof List
                && named(map, "revision") != null;
    }

    private static @Nullable Object named(Map<?, ?> map, String name) {
        return map.containsKey(name) ? map.get(name) : map.get(Keyword.of(name));
    }

    private static boolean isOfOutput(Field field) {
        Part part = field.name.part();
        return part == Part.VALUE
                || part == Part.RESULT
                || part == Part.STATUS
                || part == Part.ERROR
                || FLAGS.contains(part);
    }

    boolean hasWrappedOutput() {
        return hasWrappedOutput;
    }

    /** Whether the start comes from a field such as {@code ts}, whose name does not say which end of the call it is. */
    boolean assumesStart() {
        Field start = fields.get(Part.START);
        return start != null && start.name.part() == Part.TIME;
    }

    /** The name of a field as the file has it; empty where the record has none. */
    String path(Part part) {
        Field field = fields.get(part);
        return field == null ? "" : field.path();
    }

    /** Whether the value came from the input map of a call that has a separate output. */
    boolean valueIsInput() {
        Field value = fields.get(Part.VALUE);
        return value != null && !value.holder.isEmpty() && (hasWrappedOutput || has(Part.RESULT));
    }

    /** The function in lower case; null where the record has no name for it. */
    @Nullable
    String function() {
        Object function = spelling.function(get(Part.FUNCTION));
        boolean isName = function instanceof Keyword || function instanceof String || function instanceof Symbol;
        if (function == null && Part.holdsSteps(path(Part.VALUE))) {
            return "txn";
        }
        return isName ? CallWords.function(EventCodec.word(function)) : null;
    }

    boolean has(Part part) {
        return fields.containsKey(part);
    }

    @Nullable
    Object get(Part part) {
        Field field = fields.get(part);
        return field == null ? null : field.value;
    }

    /** The nanoseconds in the unit of a time; 0 where its name states none. */
    long unit(Part part) {
        Field field = fields.get(part);
        return field == null ? 0 : field.name.nanos();
    }

    /** The names of the fields that the reader ignored. */
    List<String> ignored() {
        return ignored;
    }

    /** The ignored fields, and {@code :key}, {@code :node}, {@code :ttl} and {@code :lease} where they are set. */
    Map<?, ?> extra() {
        for (Part part : new Part[] {Part.KEY, Part.NODE, Part.TTL, Part.LEASE}) {
            Field field = fields.get(part);
            boolean mayBeZero = part == Part.KEY || part == Part.NODE;
            if (field != null && (mayBeZero ? field.value != null : !CallWords.isZero(field.value))) {
                extra.put(Keyword.of(EventCodec.word(part)), field.value);
                if (field.name.isRare()) {
                    keep(field);
                }
            }
        }
        return extra;
    }

    private static Field with(Field field, @Nullable Object value) {
        return new Field(field.holder, field.key, field.name, value);
    }

    private static boolean isWord(@Nullable Object value) {
        return value instanceof Boolean
                || value instanceof Keyword
                || (value instanceof String text && !text.isEmpty() && Character.isLetter(text.charAt(0)));
    }
}
