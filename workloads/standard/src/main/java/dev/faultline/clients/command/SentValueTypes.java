package dev.faultline.clients.command;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.harness.operation.Completion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the types of the values that clients were given. Many stores return strings whatever was written. So if only
 * numbers were written, {@code "5"} is read as 5, which keeps the client's type conversions from causing false
 * positives. Keys are left unchanged.
 */
final class SentValueTypes {
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,17})");

    private volatile boolean numbers;
    private volatile boolean texts;

    void given(@Nullable Object value) {
        if (value instanceof List<?> list) {
            (isKeyed(list) ? list.subList(list.size() - 1, list.size()) : list).forEach(this::given);
        } else if (value instanceof Map<?, ?> map) {
            map.values().forEach(this::given);
        } else if (value instanceof Number) {
            numbers = true;
        } else if (value instanceof String) {
            texts = true;
        }
    }

    /**
     * Converts the completion's values back to the type that was written.
     *
     * @param request the invocation's value, whose keys are in the same positions as the response's
     */
    Completion understood(@Nullable Object request, Completion completion) {
        return numbers && !texts && completion.outcome() == Completion.Outcome.OK
                ? Completion.ok(answer(request, completion.value()))
                : completion;
    }

    private static @Nullable Object answer(@Nullable Object request, @Nullable Object answer) {
        if (!(request instanceof List<?> inputs)
                || !(answer instanceof List<?> outputs)
                || inputs.size() != outputs.size()) {
            return number(answer);
        }
        int last = outputs.size() - 1;
        List<@Nullable Object> understood = new ArrayList<>(outputs);
        if (isKeyed(inputs)) {
            understood.set(last, number(outputs.get(last)));
        } else {
            for (int i = 0; i <= last; i++) {
                understood.set(i, answer(inputs.get(i), outputs.get(i)));
            }
        }
        return Collections.unmodifiableList(understood);
    }

    private static @Nullable Object number(@Nullable Object value) {
        if (value instanceof String text) {
            return NUMBER.matcher(text).matches() ? Long.valueOf(text) : text;
        } else if (value instanceof List<?> list) {
            List<@Nullable Object> numbered = new ArrayList<>();
            list.forEach(element -> numbered.add(number(element)));
            return Collections.unmodifiableList(numbered);
        } else if (value instanceof Map<?, ?> map) {
            Map<@Nullable Object, @Nullable Object> numbered = new LinkedHashMap<>();
            map.forEach((key, of) -> numbered.put(key, number(of)));
            return Collections.unmodifiableMap(numbered);
        }
        return value;
    }

    /** Whether the list has the form {@code [key v]} or {@code [f key v]}, with the value last. */
    private static boolean isKeyed(List<?> list) {
        return list.size() > 1 && (list.get(0) instanceof String || list.get(0) instanceof Keyword);
    }
}
