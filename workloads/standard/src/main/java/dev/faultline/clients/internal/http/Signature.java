package dev.faultline.clients.internal.http;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An operation that can be declared.
 *
 * @param section the key of the {@code client} setting that holds it
 * @param required the placeholders that its request must use
 * @param optional further placeholders; {@code {id}} is always available
 * @param settings the keys that it takes in addition to those of every operation
 */
record Signature(String section, String function, List<String> required, List<String> optional, List<String> settings) {
    static final String ID = "id";
    static final String PROBE = "probe";

    static final List<Signature> ALL = List.of(
            of(PROBE, PROBE, "", "", ""),
            of("set", "add", "value", "", ""),
            of("set", "read", "", "cursor offset", "result absent next cursor last"),
            of("register", "read", "key", "", "result absent"),
            of("register", "write", "key value", "", ""),
            of("register", "cas", "key old value", "", "rejected"),
            of("counter", "add", "key", "value", ""),
            of("counter", "read", "key", "", "result absent"),
            of("bank", "open", "", "balances account balance", ""),
            of("bank", "read", "", "", "result account balance"),
            of("bank", "transfer", "from to amount", "", "rejected"),
            of("queue", "enqueue", "key value", "", ""),
            of("queue", "dequeue", "key", "", "result absent"),
            of("unique-ids", "generate", "", "", "result"));

    /** The errors by which the workloads recognize a rejection as an answer, by function. */
    static final Map<String, String> REJECTIONS =
            Map.of("cas", "it held another value", "transfer", "the balance would be negative");

    private static Signature of(String section, String function, String required, String optional, String settings) {
        return new Signature(section, function, words(required), words(optional), words(settings));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    static String sectionOf(String workload) {
        return workload.equals("set-full") ? "set" : workload;
    }

    List<String> placeholders() {
        return Stream.of(required, optional, List.of(ID)).flatMap(List::stream).toList();
    }

    List<String> keys() {
        List<String> keys = new ArrayList<>(List.of("request", "headers", "form", "ok", "failed"));
        keys.addAll(settings);
        return keys;
    }

    boolean hasResult() {
        return settings.contains("result");
    }

    /** Whether a request that is executed twice can do harm. */
    boolean changesData() {
        return !List.of("read", "open", PROBE).contains(function);
    }
}
