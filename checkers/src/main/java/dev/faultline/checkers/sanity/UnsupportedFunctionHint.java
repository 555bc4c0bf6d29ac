package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.ProcessId;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Model;
import dev.faultline.checkers.model.Models;
import dev.faultline.checkers.verdict.Unknown;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Detects a model that does not support the history's functions, or non-client processes such as a fault injector. */
final class UnsupportedFunctionHint {
    private UnsupportedFunctionHint() {}

    static Optional<Hint> hint(SuspectVerdict suspect) {
        Set<String> known = suspect.model().functions();
        if (!(suspect.verdict() instanceof Unknown) || known.isEmpty()) {
            return Optional.empty();
        }
        List<Operation> operations = suspect.history().judged();
        Set<String> used = operations.stream().map(Operation::function).collect(Collectors.toCollection(TreeSet::new));
        if (known.containsAll(used)) {
            return Optional.empty();
        }
        Set<ProcessId> clients = new HashSet<>();
        Set<ProcessId> others = new HashSet<>();
        operations.forEach(
                operation -> (known.contains(operation.function()) ? clients : others).add(operation.process()));
        boolean named = others.stream().noneMatch(process -> process.name() instanceof Long);
        if (named && !clients.isEmpty() && clients.stream().noneMatch(others::contains)) {
            String names = others.stream().map(ProcessId::toString).sorted().collect(Collectors.joining(","));
            return Optional.of(Hint.recorded(
                    "only " + names + " called functions that the model does not support",
                    "if that is not a client, give --ignore " + names));
        }
        Optional<Hint> other =
                fitting(used).or(() -> Likeness.of(suspect.history()).flatMap(like -> checker(used, like)));
        boolean renamable = known.containsAll(Set.of("read", "write"))
                && Set.of("get", "put", "cas").containsAll(used);
        return renamable
                ? other.map(hint -> new Hint(
                        hint.mistake(),
                        hint.remedy()
                                + "; or keep the model and give --function get=read --function put=write (or set=write)",
                        hint.call()))
                : other;
    }

    /** Suggests a checker for functions that no sequential model supports. */
    private static Optional<Hint> checker(Set<String> used, Likeness like) {
        if (Models.named(like.model()).isPresent()) {
            return Optional.empty();
        }
        String keys = like.keyBy().equals(KeyBy.NONE)
                ? ""
                : " --key-by " + like.keyBy().name();
        return Optional.of(new Hint(
                "the history has " + String.join(", ", used),
                "--model " + like.model() + keys + " supports these",
                "the checker " + like.model() + " supports these"));
    }

    /** Suggests the models that support all of these functions. */
    static Optional<Hint> fitting(Set<String> used) {
        if (used.isEmpty()) {
            return Optional.empty();
        }
        String models = Models.names().stream()
                .filter(name -> Models.named(name)
                        .map(Model::functions)
                        .orElse(Set.of())
                        .containsAll(used))
                .collect(Collectors.joining(", "));
        return models.isEmpty()
                ? Optional.empty()
                : Optional.of(new Hint(
                        "the history has " + String.join(", ", used),
                        "models that support these are " + models,
                        "models that support these are " + models));
    }
}
