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
 * The fields of one call record, indexed by their {@link FieldRole meaning}, including those nested in its input and output
 * maps. An unrecognized or duplicate field is ignored: its name is recorded, and its value is kept as an extra key.
 */
final class CallFields {
    /** The fields that are recognized in a map of arguments. */
    private static final Set<FieldRole> IN_INPUT = EnumSet.of(
            FieldRole.FUNCTION,
            FieldRole.KEY,
            FieldRole.VALUE,
            FieldRole.OLD,
            FieldRole.NEW,
            FieldRole.TTL,
            FieldRole.LEASE,
            FieldRole.PROCESS);

    private static final Set<FieldRole> FLAGS = EnumSet.of(
            FieldRole.OK,
            FieldRole.UNKNOWN,
            FieldRole.FOUND,
            FieldRole.MISSING,
            FieldRole.SWAPPED,
            FieldRole.COMMITTED,
            FieldRole.ABORTED);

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
            FieldRole.Name name,
            @Nullable Object value) {
        String path() {
            return holder.isEmpty() ? name.text() : holder + "." + name.text();
        }
    }

    private final Map<FieldRole, Field> fields = new EnumMap<>(FieldRole.class);
    private final Map<Object, @Nullable Object> extra = new LinkedHashMap<>();
    private final List<String> ignored = new ArrayList<>(0);
    private final Spelling spelling;
    private boolean hasWrappedOutput;

    CallFields(Map<?, ?> record, Spelling spelling) {
        this.spelling = spelling;
        List<Field> late = new ArrayList<>(2);
        for (Field field : fieldsOf("", record)) {
            FieldRole part = field.name.part();
            if (part == FieldRole.RETURN
                    || part == FieldRole.RESPONSE
                    || part == FieldRole.TYPE
                    || part == FieldRole.TIME) {
                late.add(part == FieldRole.RETURN ? 0 : late.size(), field);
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
            FieldRole part = FieldRole.of(entry.getKey());
            Object value = entry.getValue();
            starts |= part == FieldRole.START && (value == null || TimestampNormalizer.isTime(value));
            ends |= (part == FieldRole.END || part == FieldRole.RETURN || part == FieldRole.DURATION)
                    && (value == null || TimestampNormalizer.isTime(value));
            timed |= part == FieldRole.TIME && TimestampNormalizer.isTime(value);
            lasts |= part == FieldRole.DURATION;
            // The reader rejects such a time later, with a message about the time.
            startsAtText |= part == FieldRole.START
                    && value instanceof String text
                    && text.chars().anyMatch(Character::isDigit);
            if ((part == FieldRole.TYPE || part == FieldRole.STATUS) && "invoke".equals(EventCodec.word(value))) {
                return false;
            }
            event |= part == FieldRole.TYPE && CallVocabulary.outcome(value) != null;
        }
        return starts ? ends || !event : ((timed && lasts) || startsAtText) && !event;
    }

    /** The fields of a map, those with rare names last. */
    private static List<Field> fieldsOf(String holder, Map<?, ?> map) {
        List<Field> all = new ArrayList<>(map.size());
        int known = 0;
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            FieldRole.Name name = FieldRole.name(entry.getKey());
            all.add(name.isRare() ? all.size() : known++, new Field(holder, entry.getKey(), name, entry.getValue()));
        }
        return all;
    }

    private void add(@Nullable FieldRole part, Field field) {
        Object value = field.value;
        boolean isValue = part == FieldRole.VALUE || part == FieldRole.ARGUMENT || part == FieldRole.RESULT;
        if (part == null) {
            ignore(field);
        } else if (!isValue && value instanceof String text && text.isBlank()) {
            put(part, with(field, null));
        } else if (part == FieldRole.ARGUMENTS) {
            put(
                    FieldRole.ARGUMENT,
                    value instanceof List<?> list && list.size() < 2
                            ? with(field, list.isEmpty() ? null : list.get(0))
                            : field);
        } else if ((part == FieldRole.START || part == FieldRole.END) && isWord(value)) {
            add(part == FieldRole.START ? FieldRole.FUNCTION : FieldRole.STATUS, field);
        } else if (part == FieldRole.FUNCTION && value instanceof Map) {
            put(FieldRole.ARGUMENT, field);
        } else if (part == FieldRole.STATUS && value instanceof Boolean) {
            add(FieldRole.OK, field);
        } else if (part == FieldRole.STATUS
                && value instanceof String text
                && STATUS_LINE.matcher(text).matches()) {
            add(part, with(field, Long.valueOf(text.substring(0, 3))));
        } else if (FLAGS.contains(part) && value != null) {
            addFlag(part, field);
        } else if (part == FieldRole.STATUS && value != null && get(part) != null) {
            addStatus(field);
        } else if (part == FieldRole.RESULT && value != null && get(part) != null) {
            addResult(field);
        } else {
            put(part, field);
        }
    }

    /** Adds a flag. If two flags have the same meaning, the weaker claim wins. */
    private void addFlag(FieldRole part, Field field) {
        Boolean flag = CallVocabulary.flag(field.value);
        if (flag == null) {
            add(part == FieldRole.OK ? FieldRole.STATUS : null, field);
        } else if (get(part) == null || flag == (part == FieldRole.UNKNOWN)) {
            fields.put(part, with(field, flag));
        }
    }

    /**
     * Adds a second status, such as an HTTP code after an outcome. The first status wins, unless it says only that a
     * response arrived.
     */
    private void addStatus(Field second) {
        Object first = get(FieldRole.STATUS);
        boolean isKnown = CallVocabulary.outcome(second.value) != null || CallVocabulary.saysAbsent(second.value);
        boolean saysLess = CallVocabulary.outcome(first) == Outcome.OK
                || (first instanceof Long
                        && !CallVocabulary.saysAbsent(first)
                        && CallVocabulary.outcome(second.value) != Outcome.OK);
        if (!isKnown) {
            ignore(second);
        } else if (saysLess || CallVocabulary.saysAbsent(second.value)) {
            fields.put(FieldRole.STATUS, second);
        }
    }

    /** Adds a second result. One of the two may be the status, as in {@code "result": "ok", "output": 3}. */
    private void addResult(Field second) {
        if (CallVocabulary.isStatus(get(FieldRole.RESULT))) {
            move(FieldRole.RESULT, FieldRole.STATUS);
            put(FieldRole.RESULT, second);
        } else if (CallVocabulary.isStatus(second.value)) {
            add(FieldRole.STATUS, second);
        } else {
            put(FieldRole.RESULT, second);
        }
    }

    /** Adds a field whose meaning depends on which other fields the record has. */
    private void addAmbiguous(Field field) {
        Object value = field.value;
        boolean lacksEnd = !has(FieldRole.END) && (field.name.part() == FieldRole.RETURN || !has(FieldRole.DURATION));
        if (field.name.part() == FieldRole.TIME) {
            add(!has(FieldRole.START) && has(FieldRole.DURATION) ? FieldRole.START : null, field);
        } else if (field.name.part() == FieldRole.TYPE) {
            add(
                    CallVocabulary.outcome(value) != null && !has(FieldRole.STATUS)
                            ? FieldRole.STATUS
                            : FieldRole.FUNCTION,
                    field);
        } else if (lacksEnd
                && (TimestampNormalizer.isTime(value) || (value == null && field.name.part() == FieldRole.RETURN))) {
            put(FieldRole.END, field);
        } else {
            add(FieldRole.RESULT, field);
        }
    }

    private void put(FieldRole part, Field field) {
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
    void ignore(FieldRole part) {
        Field field = fields.remove(part);
        if (field != null
                && (part == FieldRole.COMMITTED
                        ? Boolean.FALSE.equals(field.value)
                        : !CallVocabulary.isZero(field.value))) {
            ignore(field);
        }
    }

    /** Gives a field another meaning. */
    void move(FieldRole from, FieldRole to) {
        Field field = fields.remove(from);
        if (field != null) {
            add(to, field);
        }
    }

    /** Takes the arguments out of their map, unless the map is itself the value that was written. */
    void unwrapInput() {
        Field input = fields.get(FieldRole.ARGUMENT);
        if (input == null || !(input.value instanceof Map<?, ?> map)) {
            return;
        }
        List<Field> inner = fieldsOf(input.name.text(), map);
        boolean wraps = inner.isEmpty() || get(FieldRole.FUNCTION) == null || "cas".equals(function());
        for (Field field : inner) {
            wraps |= IN_INPUT.contains(field.name.part()) && !field.name.isRare();
        }
        if (!wraps) {
            return;
        }
        fields.remove(FieldRole.ARGUMENT);
        if (get(FieldRole.FUNCTION) == null
                && inner.size() == 1
                && inner.get(0).name.part() == null) {
            Field variant = inner.get(0); // {"Put": {"key": "a", "value": 1}}
            fields.put(FieldRole.FUNCTION, with(input, variant.name.text()));
            fields.put(FieldRole.ARGUMENT, variant);
            unwrapInput();
            return;
        }
        for (Field field : inner) {
            FieldRole part = field.name.part() == FieldRole.TYPE ? FieldRole.FUNCTION : field.name.part();
            if (part == FieldRole.VALUE || part == FieldRole.ARGUMENT) {
                put(FieldRole.VALUE, field);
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
        Field output = fields.get(FieldRole.RESULT);
        if (output == null || !(output.value instanceof Map<?, ?> map)) {
            return;
        }
        if (written.contains(map) || isWatchedWrite(map) || (mayBeValue && output.key instanceof FieldRole.Name)) {
            return;
        }
        List<Field> inner = fieldsOf(output.name.text(), map);
        if (mayBeValue
                && !inner.isEmpty()
                && inner.stream().noneMatch(field -> isOfOutput(field) && !field.name.isRare())) {
            return;
        }
        fields.remove(FieldRole.RESULT);
        hasWrappedOutput = true;
        for (Field field : inner) {
            FieldRole part = field.name.part();
            if (part == FieldRole.VALUE || part == FieldRole.RESULT) {
                put(FieldRole.RESULT, field);
            } else if (part == FieldRole.TYPE && CallVocabulary.isStatus(field.value)) {
                add(FieldRole.STATUS, field);
            } else {
                add(
                        isOfOutput(field) || part == FieldRole.KEY || part == FieldRole.TTL || part == FieldRole.LEASE
                                ? part
                                : null,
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
        FieldRole part = field.name.part();
        return part == FieldRole.VALUE
                || part == FieldRole.RESULT
                || part == FieldRole.STATUS
                || part == FieldRole.ERROR
                || FLAGS.contains(part);
    }

    boolean hasWrappedOutput() {
        return hasWrappedOutput;
    }

    /** Whether the start comes from a field such as {@code ts}, whose name does not say which end of the call it is. */
    boolean assumesStart() {
        Field start = fields.get(FieldRole.START);
        return start != null && start.name.part() == FieldRole.TIME;
    }

    /** The name of a field as the file has it; empty where the record has none. */
    String path(FieldRole part) {
        Field field = fields.get(part);
        return field == null ? "" : field.path();
    }

    /** Whether the value came from the input map of a call that has a separate output. */
    boolean valueIsInput() {
        Field value = fields.get(FieldRole.VALUE);
        return value != null && !value.holder.isEmpty() && (hasWrappedOutput || has(FieldRole.RESULT));
    }

    /** The function in lower case; null where the record has no name for it. */
    @Nullable
    String function() {
        Object function = spelling.function(get(FieldRole.FUNCTION));
        boolean isName = function instanceof Keyword || function instanceof String || function instanceof Symbol;
        if (function == null && FieldRole.holdsSteps(path(FieldRole.VALUE))) {
            return "txn";
        }
        return isName ? CallVocabulary.function(EventCodec.word(function)) : null;
    }

    boolean has(FieldRole part) {
        return fields.containsKey(part);
    }

    @Nullable
    Object get(FieldRole part) {
        Field field = fields.get(part);
        return field == null ? null : field.value;
    }

    /** The nanoseconds in the unit of a time; 0 where its name states none. */
    long unit(FieldRole part) {
        Field field = fields.get(part);
        return field == null ? 0 : field.name.nanos();
    }

    /** The names of the fields that the reader ignored. */
    List<String> ignored() {
        return ignored;
    }

    /** The ignored fields, and {@code :key}, {@code :node}, {@code :ttl} and {@code :lease} where they are set. */
    Map<?, ?> extra() {
        for (FieldRole part : new FieldRole[] {FieldRole.KEY, FieldRole.NODE, FieldRole.TTL, FieldRole.LEASE}) {
            Field field = fields.get(part);
            boolean mayBeZero = part == FieldRole.KEY || part == FieldRole.NODE;
            if (field != null && (mayBeZero ? field.value != null : !CallVocabulary.isZero(field.value))) {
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
