package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Keyword;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.model.Access;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A step {@code [f k v]} of a transaction, with its result. */
record TransactionStep(
        String function, @Nullable Object key, @Nullable Object value) {
    private static final Set<String> WRITES = Set.of("w", "write");

    /** The steps of an operation whose value is a list of steps or a map {@code {k v}}. Other values have none. */
    static Stream<TransactionStep> of(Operation operation) {
        if (operation.value() instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> new TransactionStep(operation.function(), entry.getKey(), entry.getValue()));
        }
        return operation.value() instanceof List<?> list ? list.stream().flatMap(TransactionStep::of) : Stream.empty();
    }

    /** The value that an access requires and the value that it writes, as steps on that key. */
    static Stream<TransactionStep> of(Object key, Access access) {
        return Stream.of(
                new TransactionStep("read", key, access.needed()), new TransactionStep("write", key, access.put()));
    }

    private static Stream<TransactionStep> of(@Nullable Object item) {
        if (!(item instanceof List<?> part) || part.size() != 3) {
            return Stream.empty();
        }
        Object function = part.get(0);
        String name = function instanceof Keyword word ? word.name() : String.valueOf(function);
        return Stream.of(new TransactionStep(name, part.get(1), part.get(2)));
    }

    boolean appends() {
        return function.equals("append");
    }

    boolean sends() {
        return function.equals("send");
    }

    boolean writes() {
        return WRITES.contains(function);
    }

    /**
     * By key, the first value that was read before any write of it had begun.
     *
     * @param parts returns the reads and writes of an operation
     */
    static Map<Object, Object> unwritten(
            List<Operation> operations, Function<Operation, Stream<TransactionStep>> parts) {
        Map<List<?>, Integer> written = new HashMap<>();
        for (Operation operation : operations) {
            parts.apply(operation)
                    .filter(TransactionStep::writes)
                    .forEach(part -> written.merge(part.place(), operation.invokedRank(), Math::min));
        }
        Map<Object, Object> found = new LinkedHashMap<>();
        operations.stream()
                .filter(Operation::isOk)
                .sorted(Comparator.comparingInt(Operation::completedRank))
                .forEach(operation -> parts.apply(operation)
                        .filter(part -> part.key != null && part.value != null)
                        .filter(part -> written.getOrDefault(part.place(), Operation.NEVER) > operation.completedRank())
                        .forEach(part -> found.putIfAbsent(part.key, part.value)));
        return found;
    }

    private List<?> place() {
        return Arrays.asList(key, value);
    }
}
