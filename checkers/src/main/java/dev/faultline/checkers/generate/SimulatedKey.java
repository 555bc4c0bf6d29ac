package dev.faultline.checkers.generate;

import org.jspecify.annotations.Nullable;

/** One key of a string store, with get, put and append. Its initial value is the empty string. */
final class SimulatedKey implements SimulatedObject {
    private final boolean unique;
    private String held = "";
    private long written;

    SimulatedKey(boolean unique) {
        this.unique = unique;
    }

    private String fresh(SplitMix random) {
        return Long.toString(unique ? written++ : random.below(SMALL));
    }

    @Override
    public PendingCall next(SplitMix random) {
        int choice = random.below(8);
        if (choice < 4) {
            return PendingCall.of("get", null);
        }
        // Puts are frequent enough to keep the strings short.
        return choice < 6 ? PendingCall.of("put", fresh(random)) : PendingCall.of("append", " " + fresh(random));
    }

    @Override
    public void apply(PendingCall call) {
        switch (call.function) {
            case "get" -> call.result = held;
            case "put" -> held = text(call.argument);
            default -> held += text(call.argument);
        }
    }

    private static String text(@Nullable Object value) {
        return String.valueOf(value);
    }

    @Override
    public int plantedCalls() {
        return 3;
    }

    /** Injects a stale read: puts a unique string, overwrites it, and then gets it. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        return switch (step) {
            case 0 -> PendingCall.of("put", "marker");
            case 1 -> PendingCall.of("put", fresh(random));
            default -> PendingCall.answered("get", null, "marker");
        };
    }
}
