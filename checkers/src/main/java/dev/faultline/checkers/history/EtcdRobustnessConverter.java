package dev.faultline.checkers.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Translates a request and response from etcd's robustness tests to a register transaction, such as
 * {@code [[:r "k1" "3"] [:w "k2" "4"]]}. It ignores conditions on revisions, and uses only the branch that was taken.
 *
 * @param outcome null if the call had no error
 */
record EtcdRobustnessConverter(
        String function,
        List<?> asked,
        List<?> answered,
        @Nullable Outcome outcome) {
    private static final Keyword READ = Keyword.of("r");
    private static final Keyword WRITE = Keyword.of("w");

    /** Returns the call, or null if the request is not in etcd's format. */
    static @Nullable EtcdRobustnessConverter of(Map<?, ?> request, @Nullable Object answer) {
        if (!(request.get("Type") instanceof String type)
                || !request.containsKey("Txn")
                || !request.containsKey("Range")) {
            return null;
        }
        Map<?, ?> response = map(answer);
        Outcome outcome = isText(response.get("Error"))
                ? Outcome.INFO
                : isText(response.get("ClientError")) ? Outcome.FAIL : null;
        return switch (type) {
            case "range" -> range(map(request.get("Range")), map(response.get("Range")), outcome);
            case "txn" -> transaction(map(request.get("Txn")), map(response.get("Txn")), outcome);
            case "leaseRevoke" ->
                new EtcdRobustnessConverter(
                        "lease-revoke", List.of(), List.of(), outcome); // removes keys that it does not name
            default -> new EtcdRobustnessConverter("txn", List.of(), List.of(), Outcome.FAIL); // affects no key
        };
    }

    private static EtcdRobustnessConverter range(Map<?, ?> range, Map<?, ?> response, @Nullable Outcome outcome) {
        boolean past = range.get("Revision") instanceof Long revision && revision != 0;
        List<Object> steps = new ArrayList<>();
        List<Object> answered = new ArrayList<>();
        read(range, response, steps, answered);
        return new EtcdRobustnessConverter("txn", steps, answered, past ? Outcome.INFO : outcome);
    }

    private static EtcdRobustnessConverter transaction(
            Map<?, ?> request, Map<?, ?> response, @Nullable Outcome outcome) {
        boolean refused = Boolean.TRUE.equals(response.get("Failure"));
        List<?> operations = list(request.get(refused ? "OperationsOnFailure" : "OperationsOnSuccess"));
        List<?> results = list(response.get("Results"));
        List<Object> steps = new ArrayList<>();
        List<Object> answered = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            Map<?, ?> operation = map(operations.get(i));
            Map<?, ?> put = map(operation.get("Put"));
            if ("range-operation".equals(operation.get("Type"))) {
                read(map(operation.get("Range")), map(i < results.size() ? results.get(i) : null), steps, answered);
                continue;
            }
            boolean puts = "put-operation".equals(operation.get("Type"));
            Object key = puts ? put.get("Key") : map(operation.get("Delete")).get("Key");
            List<?> write = Arrays.asList(WRITE, key, puts ? value(put) : null);
            steps.add(write);
            answered.add(write);
        }
        return new EtcdRobustnessConverter("txn", steps, answered, outcome);
    }

    /** A read of one key, or of those that were found in a range. */
    private static void read(Map<?, ?> range, Map<?, ?> response, List<Object> steps, List<Object> answered) {
        List<?> found = list(response.get("KVs"));
        if (!isText(range.get("End"))) {
            Object key = range.get("Start");
            steps.add(Arrays.asList(READ, key, null));
            answered.add(Arrays.asList(READ, key, found.isEmpty() ? null : value(map(found.get(0)))));
            return;
        }
        for (Object one : found) {
            Object key = map(one).get("Key");
            steps.add(Arrays.asList(READ, key, null));
            answered.add(Arrays.asList(READ, key, value(map(one))));
        }
    }

    /** The value, or the hash that stands for a long one. */
    private static @Nullable Object value(Map<?, ?> holder) {
        Map<?, ?> value = map(holder.get("Value"));
        return value.containsKey("Value") ? value.get("Value") : value.containsKey("Hash") ? value.get("Hash") : "";
    }

    private static boolean isText(@Nullable Object value) {
        return value instanceof String text && !text.isEmpty();
    }

    private static Map<?, ?> map(@Nullable Object value) {
        return value instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<?> list(@Nullable Object value) {
        return value instanceof List<?> list ? list : List.of();
    }
}
