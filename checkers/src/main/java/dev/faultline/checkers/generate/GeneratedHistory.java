package dev.faultline.checkers.generate;

import dev.faultline.checkers.history.Event;
import dev.faultline.checkers.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The settings of a synthetic history. The same settings generate the same history on every machine. Apart from the
 * state of the objects, the generator's memory does not grow with the length of the history.
 *
 * @param object one of {@link #objects} or {@link #transactions}; also the name of the model that checks the history
 * @param operations the number of operations, including crashed and failed ones: 10 to 100 million
 * @param concurrency the number of concurrent clients, 1 to 1000
 * @param keys the number of independent objects, 1 to 100,000; with more than one, every value is {@code [key v]}
 * @param uniqueValues whether no value is written twice; otherwise there are five values
 * @param crashRate the probability that an operation crashes, 0 to 0.5; a third of the crashed operations take effect
 *     before they complete, a third later, and a third never
 * @param violation whether one violation is injected, near the end
 * @param steps the steps per transaction, up to 100, over 1000 keys; 0 for one to four steps over ten rotating keys
 */
public record GeneratedHistory(
        String object,
        int operations,
        int concurrency,
        int keys,
        boolean uniqueValues,
        double crashRate,
        boolean violation,
        long seed,
        int steps) {
    private static final Map<String, Function<Boolean, SimulatedObject>> OBJECTS = new TreeMap<>(Map.of(
            "register", unique -> new SimulatedRegister(false, unique),
            "cas-register", unique -> new SimulatedRegister(true, unique),
            "kv", SimulatedKey::new,
            "fifo-queue", SimulatedCollection::queue,
            "stack", SimulatedCollection::stack,
            "set", SimulatedSet::new,
            "counter", unique -> new SimulatedCounter()));

    private static final Map<String, Function<Integer, SimulatedObject>> TRANSACTIONS = new TreeMap<>(Map.of(
            "list-append", SimulatedTransactions::lists,
            "rw-register", SimulatedTransactions::registers));

    public GeneratedHistory {
        if (!OBJECTS.containsKey(object) && !TRANSACTIONS.containsKey(object)) {
            throw new IllegalArgumentException("object: one of " + String.join(", ", OBJECTS.keySet()) + ", "
                    + String.join(", ", TRANSACTIONS.keySet()) + ", not " + object);
        }
        if (TRANSACTIONS.containsKey(object) && keys != 1) {
            throw new IllegalArgumentException(
                    "keys: 1 for " + object + ", whose transactions have keys of their own, not " + keys);
        }
        within("operations", operations, 10, 100_000_000);
        within("concurrency", concurrency, 1, 1000);
        within("keys", keys, 1, 100_000);
        within("steps", steps, 0, 100);
        if (steps > 0 && !TRANSACTIONS.containsKey(object)) {
            throw new IllegalArgumentException("steps: 0 for " + object + ", which has no transactions, not " + steps);
        }
        if (!(crashRate >= 0 && crashRate <= 0.5)) {
            throw new IllegalArgumentException("crash-rate: 0 to 0.5, not " + crashRate);
        }
    }

    /** Creates settings in which transactions have one to four steps. */
    public GeneratedHistory(
            String object,
            int operations,
            int concurrency,
            int keys,
            boolean uniqueValues,
            double crashRate,
            boolean violation,
            long seed) {
        this(object, operations, concurrency, keys, uniqueValues, crashRate, violation, seed, 0);
    }

    private static void within(String name, int number, int min, int max) {
        if (number < min || number > max) {
            throw new IllegalArgumentException(name + ": " + min + " to " + max + ", not " + number);
        }
    }

    /** Returns the settings of a valid history with one object, ten clients, unique values and no crashes. */
    public static GeneratedHistory of(String object, int operations) {
        return new GeneratedHistory(object, operations, 10, 1, true, 0, false, 1);
    }

    public GeneratedHistory concurrency(int newConcurrency) {
        return new GeneratedHistory(
                object, operations, newConcurrency, keys, uniqueValues, crashRate, violation, seed, steps);
    }

    public GeneratedHistory keys(int newKeys) {
        return new GeneratedHistory(
                object, operations, concurrency, newKeys, uniqueValues, crashRate, violation, seed, steps);
    }

    public GeneratedHistory smallValues() {
        return new GeneratedHistory(object, operations, concurrency, keys, false, crashRate, violation, seed, steps);
    }

    public GeneratedHistory crashRate(double newRate) {
        return new GeneratedHistory(
                object, operations, concurrency, keys, uniqueValues, newRate, violation, seed, steps);
    }

    public GeneratedHistory withViolation() {
        return new GeneratedHistory(object, operations, concurrency, keys, uniqueValues, crashRate, true, seed, steps);
    }

    public GeneratedHistory seed(long newSeed) {
        return new GeneratedHistory(
                object, operations, concurrency, keys, uniqueValues, crashRate, violation, newSeed, steps);
    }

    public GeneratedHistory steps(int newSteps) {
        return new GeneratedHistory(
                object, operations, concurrency, keys, uniqueValues, crashRate, violation, seed, newSteps);
    }

    /** The names of the supported objects. */
    public static Set<String> objects() {
        return Set.copyOf(OBJECTS.keySet());
    }

    /**
     * The names of the transactional workloads. Their histories are strict-serializable unless a violation is injected,
     * which is a fractured read.
     */
    public static Set<String> transactions() {
        return Set.copyOf(TRANSACTIONS.keySet());
    }

    /** Passes the events to the consumer in order, with indices and times. */
    public void forEach(Consumer<Event> sink) {
        List<SimulatedObject> created = new ArrayList<>();
        Function<Integer, SimulatedObject> transactions = TRANSACTIONS.get(object);
        for (int key = 0; key < keys; key++) {
            created.add(
                    transactions != null
                            ? transactions.apply(steps)
                            : Objects.requireNonNull(OBJECTS.get(object)).apply(uniqueValues));
        }
        new SimulatedClients(this, created, sink).work();
    }

    /** Generates the whole history in memory. */
    public History history() {
        List<Event> events = new ArrayList<>();
        forEach(events::add);
        return History.of(events);
    }
}
