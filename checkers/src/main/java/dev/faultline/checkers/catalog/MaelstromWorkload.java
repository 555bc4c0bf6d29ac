package dev.faultline.checkers.catalog;

import dev.faultline.checkers.history.History;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.txn.Isolation;
import dev.faultline.checkers.txn.KeyOrder;
import dev.faultline.checkers.txn.RwRegisterChecker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A workload of Maelstrom, with the model and options that check it as Maelstrom does.
 *
 * @param levels the consistency models that a transactional workload specified; empty if they are not known
 */
record MaelstromWorkload(String workload, String model, Map<String, String> options, List<String> levels) {
    /** Null for a workload without a model, such as {@code echo}. */
    static @Nullable MaelstromWorkload named(String workload, List<String> levels) {
        return switch (workload) {
            case "broadcast", "g-set" ->
                new MaelstromWorkload(workload, "set-full", Map.of("duplicates", "yes"), List.of());
            case "g-counter", "pn-counter" ->
                new MaelstromWorkload(workload, "counter-bounds", Map.of("reads", "final"), List.of());
            case "lin-kv" -> new MaelstromWorkload(workload, "cas-register", Map.of(), List.of());
            case "kafka" -> new MaelstromWorkload(workload, "log", Map.of(), List.of());
            case "unique-ids" -> new MaelstromWorkload(workload, "unique-ids", Map.of(), List.of());
            case "txn-list-append" -> new MaelstromWorkload(workload, ModelCheck.LIST_APPEND, Map.of(), levels);
            case "txn-rw-register" -> new MaelstromWorkload(workload, ModelCheck.RW_REGISTER, Map.of(), levels);
            default -> null;
        };
    }

    /**
     * The check that the workload performs. Options that the caller gave take precedence.
     *
     * @throws IllegalArgumentException if the user named no level, and the run specified several or its level is
     *     unknown
     */
    SelectedChecker request(CheckOptions given, History history) {
        if (given.consistency() == null && levels.isEmpty() && workload.startsWith("txn-")) {
            throw new IllegalArgumentException(
                    "no jepsen.log says which consistency model this Maelstrom run used; select one with"
                            + " --consistency (Maelstrom's default is strict-serializable)");
        }
        if (given.consistency() == null && levels.size() > 1) {
            throw new IllegalArgumentException("this Maelstrom run specified " + String.join(" and ", levels)
                    + "; select the one to check with --consistency");
        }
        String level = given.consistency() == null && !levels.isEmpty() ? levels.get(0) : given.consistency();
        KeyBy keys = given.keyBy() == null && workload.equals("lin-kv") ? KeyBy.VALUE_TUPLE : given.keyBy();
        Map<String, String> all = new TreeMap<>(options);
        all.putAll(given.options());
        StringBuilder taken = new StringBuilder(model);
        taken.append(keys == null ? "" : " --key-by " + keys.name())
                .append(level == null ? "" : " --consistency " + level);
        all.forEach(
                (name, value) -> taken.append(" -o ").append(name).append('=').append(value));
        CheckOptions merged = new CheckOptions(
                level, given.algorithm(), keys, given.nilReads(), given.initial(), all, given.nilReadsGiven());
        SelectedChecker request = merged.about(model, history);
        if (model.equals(ModelCheck.RW_REGISTER) && given.initial() == null) {
            // Without this assumption, which Maelstrom makes too, no write cycle can be found at the weak levels.
            Isolation isolation = Isolation.named(String.valueOf(level)).orElse(Isolation.SERIALIZABLE);
            request = SelectedChecker.of(
                    new RwRegisterChecker().at(isolation).assuming(KeyOrder.WRITES_FOLLOW_READS), request.hints());
            taken.append(", assuming that a transaction's writes follow its reads");
        }
        return request.takenFor(taken + ", from Maelstrom's workload " + workload);
    }
}
