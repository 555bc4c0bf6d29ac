package dev.faultline.checkers.generate;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A register, with compare-and-set or without. */
final class SimulatedRegister implements SimulatedObject {
    private final boolean compares;
    private final boolean unique;
    private @Nullable Object held;
    private long written;

    SimulatedRegister(boolean compares, boolean unique) {
        this.compares = compares;
        this.unique = unique;
    }

    private long fresh(SplitMix random) {
        return unique ? written++ : random.below(SMALL);
    }

    @Override
    public PendingCall next(SplitMix random) {
        int choice = random.below(compares ? 3 : 2);
        return switch (choice) {
            case 0 -> PendingCall.of("read", null);
            case 1 -> PendingCall.of("write", fresh(random));
            default -> PendingCall.of("cas", List.of(expected(random), fresh(random)));
        };
    }

    /** Usually expects the current value, so that some compare-and-sets succeed despite concurrent writes. */
    private Object expected(SplitMix random) {
        if (held == null || random.below(4) == 0) {
            return (long) random.below(SMALL);
        }
        return held;
    }

    @Override
    public void apply(PendingCall call) {
        switch (call.function) {
            case "read" -> call.result = held;
            case "write" -> held = call.argument;
            default -> compareAndSet(call);
        }
    }

    private void compareAndSet(PendingCall call) {
        if (call.argument instanceof List<?> pair && Objects.equals(pair.get(0), held)) {
            held = pair.get(1);
        } else {
            call.refused = true;
        }
    }

    @Override
    public int plantedCalls() {
        return 3;
    }

    /** Injects a stale read: writes a unique value, overwrites it, and then reads it. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        return switch (step) {
            case 0 -> PendingCall.of("write", MARKER);
            case 1 -> PendingCall.of("write", fresh(random));
            default -> PendingCall.answered("read", null, MARKER);
        };
    }
}
