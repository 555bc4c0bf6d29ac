package dev.faultline.checkers.sanity;

import dev.faultline.checkers.history.Functions;
import dev.faultline.checkers.history.History;
import dev.faultline.checkers.history.MalformedOperation;
import dev.faultline.checkers.history.Operation;
import dev.faultline.checkers.history.Origin;
import dev.faultline.checkers.history.Outcome;
import dev.faultline.checkers.history.Transactions;
import dev.faultline.checkers.linear.KeyBy;
import dev.faultline.checkers.model.Models;
import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import it.unimi.dsi.fastutil.longs.LongSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The model that a history appears to use, guessed from its functions and values.
 *
 * @param model the name of the model or checker that fits best
 * @param keyBy where its operations seem to have their keys
 * @param others names that fit too
 */
public record Likeness(String model, KeyBy keyBy, List<String> others) {
    /** The functions of transactions, with any kind of steps. */
    private static final Set<String> TRANSACTIONS = Set.of("txn", "");

    private static final Set<String> BY_STEPS = Set.of("txn", "read", "write", "append", "r", "w");

    private static final Set<String> WITH_KEYS =
            Set.of("staleness", "convergence", "set-full", "total-queue", "counter-bounds");

    /** The functions of key-value stores, whose own model handles {@code [key v]} values. */
    private static final Set<String> OF_STORES = Set.of("get", "put", "append", "cas", "delete", "remove");

    /** A kind of history: it uses only these functions, and its operations satisfy the predicate. */
    private record Kind(Set<String> functions, Predicate<List<Operation>> looks, List<String> names) {
        static Kind of(String functions, String names) {
            return of(functions, names, operations -> true);
        }

        static Kind of(String functions, String names, Predicate<List<Operation>> matches) {
            return new Kind(Set.of(functions.split(" ")), matches, List.of(names.split(" ")));
        }
    }

    /** Kinds whose values must not be split by key, even if they are pairs. */
    private static final List<Kind> WHOLE = List.of(
            Kind.of("create append rename delete read list inspect", "files", operations -> has(operations, "inspect")),
            Kind.of("write read watch poll compact", "watch", operations -> has(operations, "watch")),
            Kind.of("write observe", "watch-once", operations -> has(operations, "observe")),
            Kind.of(
                    "grant revoke read write stale-read",
                    "access",
                    operations -> has(operations, "grant") || has(operations, "revoke")),
            Kind.of("commit read", "atomic-commit", operations -> has(operations, "commit")),
            Kind.of("saga read", "saga", operations -> has(operations, "saga")),
            Kind.of("write delete compare", "index", operations -> has(operations, "compare")),
            Kind.of("send sums replay", "windows", operations -> has(operations, "sums")),
            Kind.of("join heartbeat announce assign read", "election", operations -> has(operations, "heartbeat")),
            Kind.of("read write", "cache", Likeness::namesCaches));

    /** The other kinds. The first match wins. */
    private static final List<Kind> KINDS = List.of(
            Kind.of("generate", "unique-ids"),
            Kind.of("transfer read", "bank", operations -> has(operations, "transfer")),
            Kind.of(
                    "send poll assign subscribe crash debug-topic-partitions txn",
                    "log",
                    operations -> has(operations, "send") || has(operations, "poll") || has(operations, "subscribe")),
            Kind.of("read", "bank", operations -> operations.stream().anyMatch(read -> read.value() instanceof Map)),
            Kind.of("read write", "causal-reverse", Likeness::readsAllThatWasWritten),
            Kind.of("read write", "register cas-register staleness convergence", Likeness::hasNoParts),
            Kind.of("read write cas", "cas-register cas-register-observed", Likeness::hasNoParts),
            Kind.of("read write", "long-fork multi-register", Likeness::writesKeysOnce),
            Kind.of("read write", "multi-register"),
            Kind.of("add increment decrement read", "counter counter-bounds", Likeness::readsNumbers),
            // Tests that read whole sets usually look for lost elements. Few such systems guarantee more.
            Kind.of("add read", "set-full set"),
            Kind.of("broadcast read", "set-full"),
            Kind.of("add remove contains read", "set"),
            Kind.of("enqueue dequeue", "fifo-queue unordered-queue total-queue"),
            Kind.of("enqueue dequeue peek", "fifo-queue"),
            Kind.of("enqueue dequeue drain", "total-queue"),
            Kind.of("push pop peek", "stack"),
            Kind.of("insert poll peek", "priority-queue"),
            Kind.of("acquire release lock unlock", "owner-mutex reentrant-mutex mutex semaphore-2"),
            Kind.of("get put append cas delete remove", "map", Likeness::hasKeysInValues),
            Kind.of("get read put write append cas delete remove", "kv"));

    public Likeness {
        others = List.copyOf(others);
    }

    /** Guesses the model. The result is empty if no model or checker supports all functions of the history. */
    public static Optional<Likeness> of(History history) {
        List<Operation> operations = HistorySample.of(history);
        Set<String> used = Functions.judged(history);
        if (used.isEmpty()) {
            return Optional.empty();
        }
        if (history.origin().format() == Origin.Format.PLUME) {
            return Optional.of(of(List.of("rw-register"), KeyBy.NONE));
        }
        if (TRANSACTIONS.containsAll(used) || areNamedBySteps(operations, used)) {
            return ofTransactions(history, operations).map(names -> of(names, KeyBy.NONE));
        }
        for (Kind kind : WHOLE) {
            if (kind.functions.containsAll(used) && kind.looks.test(operations)) {
                return Optional.of(of(kind.names, KeyBy.NONE));
            }
        }
        KeyBy keyBy = keys(history, operations, used);
        boolean keyInField = !keyBy.equals(KeyBy.NONE) || hasOneKey(history, operations);
        List<Operation> plain = keyBy.equals(KeyBy.VALUE_TUPLE)
                ? operations.stream().map(Operation::withoutKey).toList()
                : keyInField ? withOpaqueValues(operations) : operations;
        return KINDS.stream()
                .filter(kind -> kind.functions.containsAll(used) && kind.looks.test(plain))
                .filter(kind -> !kind.names.contains("long-fork") || writesKeysOnce(history.judged()))
                .filter(kind -> !keyInField || !kind.names.contains("map"))
                .findFirst()
                .map(kind -> of(kind.names, keyBy));
    }

    /** Whether there is a key beside the values, unless gets ask for a key in their values as well. */
    private static boolean hasOneKey(History history, List<Operation> operations) {
        return MissingKeysHint.areInOwnField(history, operations)
                && operations.stream().noneMatch(call -> call.function().equals("get") && hasKeyArgument(call));
    }

    private static boolean hasKeyArgument(Operation get) {
        return get.argument() instanceof List<?> pair && pair.size() == 2 && pair.get(1) == null;
    }

    /**
     * Hides the structure of values that have a separate key field. A map or a list of triples is then a single value,
     * unless reads request its parts or it has steps that read or write.
     */
    private static List<Operation> withOpaqueValues(List<Operation> operations) {
        boolean steps = operations.stream()
                .anyMatch(call -> call.value() instanceof Map
                        ? call.function().equals("read") && call.argument() instanceof Map
                        : TransactionStep.of(call).anyMatch(part -> BY_STEPS.contains(part.function())));
        return steps
                ? operations
                : operations.stream()
                        .map(call ->
                                TransactionStep.of(call).findAny().isPresent() ? call.with(List.of(), List.of()) : call)
                        .toList();
    }

    /**
     * Whether the operations are transactions that are named after their steps if they only read or only write.
     * Histories of only {@code read} and {@code write} on registers belong to other kinds.
     */
    private static boolean areNamedBySteps(List<Operation> operations, Set<String> used) {
        return BY_STEPS.containsAll(used)
                && operations.stream()
                        .allMatch(call -> call.value() instanceof List
                                && TransactionStep.of(call).findAny().isPresent())
                && (used.contains("txn") || used.contains("w") || hasPart(operations, TransactionStep::appends));
    }

    /** For a keyed history, prefers models and the checkers that support keys. */
    private static Likeness of(List<String> names, KeyBy keyBy) {
        List<String> fitting = keyBy.equals(KeyBy.NONE)
                ? names
                : names.stream()
                        .filter(name -> Models.named(name).isPresent() || WITH_KEYS.contains(name))
                        .toList();
        List<String> some = fitting.isEmpty() ? names : fitting;
        return new Likeness(some.get(0), keyBy, some.subList(1, some.size()));
    }

    private static Optional<List<String>> ofTransactions(History history, List<Operation> sample) {
        if (hasPart(sample, part -> part.function().equals("insert"))
                && hasPart(sample, part -> List.of("keys", "values").contains(part.function()))) {
            return Optional.of(List.of("ranges"));
        }
        // A sample of only reads says little, so use all transactions in that case.
        List<Operation> operations =
                hasPart(sample, part -> part.appends() || part.writes() || part.sends()) ? sample : history.judged();
        if (hasPart(operations, TransactionStep::appends)) {
            return Optional.of(List.of("list-append"));
        }
        if (hasPart(operations, part -> part.sends() || part.function().equals("poll"))) {
            return Optional.of(List.of("log"));
        }
        if (hasPart(operations, TransactionStep::writes)) {
            return Optional.of(
                    writesAgain(history)
                            ? List.of("multi-register")
                            : List.of("rw-register", "multi-register", "long-fork"));
        }
        if (hasPart(operations, part -> part.value() instanceof Collection<?>)) {
            return Optional.of(List.of("list-append"));
        }
        return hasPart(operations, part -> true) ? Optional.of(List.of("rw-register")) : Optional.empty();
    }

    /** Whether a value is written twice to one key, so that a read does not identify its write. */
    private static boolean writesAgain(History history) {
        try {
            Transactions all = Transactions.ofRegisters(history);
            LongSet written = new LongOpenHashSet();
            for (int transaction = 0; transaction < all.size(); transaction++) {
                for (int step = all.first(transaction); step < all.first(transaction + 1); step++) {
                    if (all.kind(step) == Transactions.WRITE
                            && all.outcome(transaction) != Outcome.FAIL
                            && !written.add(UnwrittenValueHint.place(all, step))) {
                        return true;
                    }
                }
            }
            return false;
        } catch (MalformedOperation e) {
            return writesAgain(history.judged());
        }
    }

    /** The fallback for steps that {@link Transactions} cannot parse. */
    private static boolean writesAgain(List<Operation> operations) {
        Set<List<@Nullable Object>> written = new HashSet<>();
        return operations.stream()
                .flatMap(TransactionStep::of)
                .filter(TransactionStep::writes)
                .anyMatch(write -> !written.add(Arrays.asList(write.key(), write.value())));
    }

    private static boolean hasPart(List<Operation> operations, Predicate<TransactionStep> which) {
        return operations.stream().flatMap(TransactionStep::of).anyMatch(which);
    }

    private static KeyBy keys(History history, List<Operation> sample, Set<String> used) {
        return MissingKeysHint.where(history, sample)
                .filter(place -> !OF_STORES.containsAll(used) || !place.equals(KeyBy.VALUE_TUPLE))
                .orElse(KeyBy.NONE);
    }

    private static boolean has(List<Operation> operations, String function) {
        return operations.stream().anyMatch(operation -> operation.function().equals(function));
    }

    private static boolean hasNoParts(List<Operation> operations) {
        return !hasPart(operations, part -> true);
    }

    /** Whether writes take single elements and reads return collections. */
    private static boolean readsAllThatWasWritten(List<Operation> operations) {
        return hasNoParts(operations)
                && operations.stream()
                        .filter(call -> call.function().equals("write"))
                        .noneMatch(write -> write.value() instanceof Collection)
                && operations.stream()
                        .anyMatch(read ->
                                read.function().equals("read") && read.isOk() && read.value() instanceof Collection);
    }

    /** Whether writes take numbers and reads return {@code [key [number cache]]}, with a nil cache for a miss. */
    private static boolean namesCaches(List<Operation> operations) {
        List<Operation> answered = operations.stream().filter(Operation::isOk).toList();
        return has(answered, "read")
                && has(answered, "write")
                && answered.stream().allMatch(Likeness::isOfCache);
    }

    private static boolean isOfCache(Operation call) {
        if (!(call.value() instanceof List<?> pair) || pair.size() != 2) {
            return false;
        }
        return call.function().equals("write")
                ? pair.get(1) instanceof Number
                : pair.get(1) instanceof List<?> found
                        && found.size() == 2
                        && (found.get(1) == null || found.get(1) instanceof String);
    }

    private static boolean writesKeysOnce(List<Operation> operations) {
        List<@Nullable Object> keys = operations.stream()
                .filter(call -> call.function().equals("write"))
                .flatMap(TransactionStep::of)
                .<@Nullable Object>map(TransactionStep::key)
                .toList();
        return !keys.isEmpty()
                && new HashSet<>(keys).size() == keys.size()
                && operations.stream().allMatch(call -> call.value() instanceof List);
    }

    /** Whether values include keys. A compare-and-set always has a pair, so it counts only with a nested one. */
    private static boolean hasKeysInValues(List<Operation> operations) {
        return operations.stream()
                .anyMatch(call -> call.argument() instanceof List<?> value
                        && value.size() >= 2
                        && (!call.function().equals("cas") || value.get(1) instanceof List));
    }

    private static boolean readsNumbers(List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.isOk() && operation.function().equals("read"))
                .map(Operation::value)
                .flatMap(Stream::ofNullable)
                .findFirst()
                .filter(Number.class::isInstance)
                .isPresent();
    }

    /** All names that fit, the best first. */
    public List<String> names() {
        List<String> names = new ArrayList<>(List.of(model));
        names.addAll(others);
        return names;
    }
}
