package dev.faultline.clients.internal.http;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Decides what a reply means. The most specific condition that holds wins; with none, or a tie, the outcome is unknown. */
record Outcomes(Map<Condition, Meaning> meanings) {
    /** 202 (accepted for later) and 206 (partial content) do not say that an operation is complete. */
    private static final List<String> OK_BY_DEFAULT = List.of("200", "201", "204");

    enum Meaning {
        OK,
        /** There is no such key, or the queue is empty. */
        ABSENT,
        /** The system answered no, as for a transfer without funds. That is not downtime. */
        REJECTED,
        /** The request had no effect and never will. */
        FAILED,
        UNKNOWN;

        String setting() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param shared the whole {@code client} setting, whose {@code ok} and {@code failed} are defaults */
    static Outcomes of(Declared operation, Declared shared) {
        Map<Condition, Meaning> meanings = new LinkedHashMap<>();
        if (operation.get("ok").isEmpty() && shared.get("ok").isEmpty()) {
            OK_BY_DEFAULT.forEach(status -> meanings.put(Condition.of(status), Meaning.OK));
        }
        Map<Condition, Meaning> defaults = declared(shared);
        defaults.values().removeIf(meaning -> operation.get(meaning.setting()).isPresent());
        meanings.putAll(defaults);
        meanings.putAll(declared(operation));
        if (!meanings.containsValue(Meaning.OK)) {
            throw operation.wrong("no reply would count as ok; set ok to a status such as 200");
        }
        return new Outcomes(meanings);
    }

    private static Map<Condition, Meaning> declared(Declared part) {
        Map<Condition, Meaning> meanings = new LinkedHashMap<>();
        Stream.of(Meaning.OK, Meaning.ABSENT, Meaning.REJECTED, Meaning.FAILED).forEach(meaning -> {
            for (Declared one : part.get(meaning.setting()).map(Declared::each).orElse(List.of())) {
                Meaning earlier = meanings.put(one.parse(Condition::of), meaning);
                if (earlier != null && earlier != meaning) {
                    throw one.wrong(one.text() + " is already listed under " + earlier.setting());
                }
            }
        });
        return meanings;
    }

    Meaning of(Reply reply) {
        Meaning meaning = Meaning.UNKNOWN;
        int best = -1;
        for (Map.Entry<Condition, Meaning> entry : meanings.entrySet()) {
            int specificity = entry.getKey().specificity();
            if (specificity >= best && entry.getKey().holds(reply)) {
                meaning = specificity > best || meaning == entry.getValue() ? entry.getValue() : Meaning.UNKNOWN;
                best = specificity;
            }
        }
        return meaning;
    }
}
