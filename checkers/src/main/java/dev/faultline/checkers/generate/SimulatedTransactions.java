package dev.faultline.checkers.generate;

import dev.faultline.checkers.history.Keyword;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Atomic transactions over lists or registers. By default they have one to four steps over ten active keys, and a key
 * is replaced after a fixed number of writes to keep the lists short. Transactions with a given number of steps use
 * 1000 permanent keys instead.
 */
final class SimulatedTransactions implements SimulatedObject {
    private static final Keyword READ = Keyword.of("r");
    private static final int KEYS = 10;
    private static final int KEYS_OF_LONG = 1000;
    private static final int STEPS_MAX = 4;
    private static final int WRITES_MAX = 32;

    private final boolean lists;
    private final Keyword write;

    /** The register value or the list of each key that was written. */
    private final Map<Long, @Nullable Object> held = new HashMap<>();

    /** The steps per transaction; 0 for one to four. */
    private final int steps;

    private final long[] keys;
    private final int[] writes;
    private long keyCount;
    private long written;

    private SimulatedTransactions(boolean lists, int steps) {
        this.lists = lists;
        this.steps = steps;
        this.keys = new long[steps == 0 ? KEYS : KEYS_OF_LONG];
        this.writes = new int[keys.length];
        this.write = Keyword.of(lists ? "append" : "w");
        for (int i = 0; i < keys.length; i++) {
            keys[i] = keyCount++;
        }
    }

    static SimulatedTransactions lists(int steps) {
        return new SimulatedTransactions(true, steps);
    }

    static SimulatedTransactions registers(int steps) {
        return new SimulatedTransactions(false, steps);
    }

    @Override
    public PendingCall next(SplitMix random) {
        List<Object> requests = new ArrayList<>();
        for (int left = steps == 0 ? 1 + random.below(STEPS_MAX) : steps; left > 0; left--) {
            int place = random.below(keys.length);
            if (random.below(2) == 0) {
                requests.add(read(keys[place], null));
                continue;
            }
            requests.add(List.of(write, keys[place], written++));
            if (++writes[place] == WRITES_MAX && steps == 0) {
                keys[place] = keyCount++;
                writes[place] = 0;
            }
        }
        return PendingCall.of("txn", requests);
    }

    private static List<@Nullable Object> read(long key, @Nullable Object found) {
        return Arrays.asList(READ, key, found);
    }

    @Override
    public void apply(PendingCall call) {
        if (!(call.argument instanceof List<?> steps)) {
            return;
        }
        List<Object> answers = new ArrayList<>();
        for (Object step : steps) {
            if (step instanceof List<?> parts && parts.get(1) instanceof Long key) {
                boolean reads = READ.equals(parts.get(0));
                if (!reads) {
                    put(key, parts.get(2));
                }
                answers.add(reads ? read(key, found(key)) : step);
            }
        }
        call.result = answers;
    }

    private void put(long key, @Nullable Object value) {
        if (lists && held.get(key) instanceof List<?> list) {
            List<@Nullable Object> longer = new ArrayList<>(list);
            longer.add(value);
            held.put(key, longer);
        } else {
            held.put(key, lists ? Arrays.asList(value) : value);
        }
    }

    private @Nullable Object found(long key) {
        Object current = held.get(key);
        return current == null && lists ? List.of() : current;
    }

    @Override
    public int plantedCalls() {
        return 2;
    }

    /** Injects a fractured read: one transaction writes two keys, and another sees only one of the writes. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        long other = MARKER - 1;
        if (step == 0) {
            Object both = List.of(List.of(write, MARKER, MARKER), List.of(write, other, MARKER));
            return PendingCall.answered("txn", both, both);
        }
        return PendingCall.answered(
                "txn",
                List.of(read(MARKER, null), read(other, null)),
                List.of(read(MARKER, lists ? List.of(MARKER) : MARKER), read(other, lists ? List.of() : null)));
    }
}
