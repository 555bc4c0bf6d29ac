package dev.faultline.checkers.history;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The names that a file uses for fields, functions and statuses, if the reader does not know them.
 *
 * @param fields maps one of the {@link #MEANINGS} to a field name, such as {@code end} to {@code t1}. Dots select
 *     nested values, as in {@code output.value} or {@code args.0}. An empty name means that no field has this meaning.
 *     {@code absent} maps to strings separated by {@code |} instead: a read whose error contains one of them found no
 *     value
 * @param functions maps a name or number in the file to a function, such as {@code 0} to {@code get}
 * @param statuses maps a status or event type in the file to {@code ok}, {@code fail}, {@code info}, {@code absent} or
 *     {@code invoke}
 */
public record Spelling(Map<String, String> fields, Map<String, String> functions, Map<String, String> statuses) {
    /** What a field can mean. */
    public static final List<String> MEANINGS = List.of(
            "client",
            "op",
            "key",
            "value",
            "input",
            "output",
            "expected",
            "new",
            "start",
            "end",
            "status",
            "ok",
            "unknown",
            "found",
            "swapped",
            "committed",
            "aborted",
            "error",
            "ttl",
            "lease",
            "node",
            "type",
            "time",
            "absent");

    static final String ABSENT = "absent";

    private static final List<String> STATUSES = List.of("ok", "fail", "info", ABSENT, "invoke");

    /** Only the names that the reader knows. */
    public static final Spelling USUAL = new Spelling(Map.of(), Map.of());

    /**
     * Copies the maps.
     *
     * @throws IllegalArgumentException for an unknown meaning or status, or a function without a name
     */
    public Spelling {
        Map<String, String> lowered = new LinkedHashMap<>();
        for (String meaning : fields.keySet()) {
            if (FieldRole.of(meaning) == null) {
                throw new IllegalArgumentException("field: the meaning must be one of " + String.join(", ", MEANINGS)
                        + ", not \"" + meaning + "\"");
            }
        }
        for (Map.Entry<String, String> function : functions.entrySet()) {
            if (function.getValue().isBlank()) {
                throw new IllegalArgumentException(
                        "function: \"" + function.getKey() + "\" must stand for a name, such as get or put");
            }
            lowered.put(EventCodec.word(function.getKey()), function.getValue().strip());
        }
        Map<String, String> mapping = new LinkedHashMap<>();
        statuses.forEach((recorded, status) -> {
            if (!STATUSES.contains(status)) {
                throw new IllegalArgumentException("status: \"" + recorded + "\" must stand for one of "
                        + String.join(", ", STATUSES) + ", not \"" + status + "\"");
            }
            mapping.put(EventCodec.word(recorded), status);
        });
        statuses = Collections.unmodifiableMap(mapping);
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
        functions = Collections.unmodifiableMap(lowered);
    }

    /** Creates a spelling that renames no statuses. */
    public Spelling(Map<String, String> fields, Map<String, String> functions) {
        this(fields, functions, Map.of());
    }

    /** Whether it adds nothing to the names that the reader knows. */
    public boolean isUsual() {
        return fields.isEmpty() && functions.isEmpty() && statuses.isEmpty();
    }

    /** Whether an error is plainly a timeout or a failed connection, and so says nothing about the data. */
    public static boolean isOutage(String error) {
        return CallVocabulary.isOutage(error);
    }

    /** Whether a read or dequeue with this error found no value. */
    public boolean meansAbsent(String error) {
        return Arrays.stream(fields.getOrDefault(ABSENT, "").split("\\|", -1))
                .anyMatch(text -> !text.isBlank() && EventCodec.word(error).contains(EventCodec.word(text)));
    }

    /** The value of a field, with a status or an event type translated. A field {@code type} may also hold a function. */
    @Nullable
    Object status(@Nullable FieldRole part, @Nullable Object recorded) {
        boolean isStatus = part == FieldRole.STATUS
                || (part == FieldRole.TYPE && !functions.containsKey(EventCodec.word(recorded)));
        String mapped = isStatus ? statuses.get(EventCodec.word(recorded)) : null;
        if (isStatus
                && mapped == null
                && recorded instanceof String text
                && CallFields.STATUS_LINE.matcher(text).matches()) {
            mapped = statuses.get(text.substring(0, 3));
        }
        return mapped == null ? recorded : mapped;
    }

    /** The function that a name or number in the file stands for. */
    @Nullable
    Object function(@Nullable Object recorded) {
        String mapped = functions.isEmpty() ? null : functions.get(EventCodec.word(recorded));
        return mapped == null ? recorded : mapped;
    }
}
