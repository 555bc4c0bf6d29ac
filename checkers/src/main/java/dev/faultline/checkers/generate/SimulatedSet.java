package dev.faultline.checkers.generate;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A set with add, remove and contains. With unique values, each element is added once. */
final class SimulatedSet implements SimulatedObject {
    /** Clients query and remove only this many of the most recently added elements. */
    private static final int RECENT = 64;

    private final boolean unique;
    private final Set<@Nullable Object> elements = new HashSet<>();
    private long added;

    SimulatedSet(boolean unique) {
        this.unique = unique;
    }

    @Override
    public PendingCall next(SplitMix random) {
        return switch (random.below(4)) {
            case 0, 1 -> PendingCall.of("contains", known(random));
            case 2 -> PendingCall.of("add", unique ? added++ : (long) random.below(SMALL));
            default -> PendingCall.of("remove", known(random));
        };
    }

    private long known(SplitMix random) {
        return unique ? Math.max(0, added - 1 - random.below(RECENT)) : random.below(SMALL);
    }

    @Override
    public void apply(PendingCall call) {
        switch (call.function) {
            case "contains" -> call.result = List.of(element(call), elements.contains(call.argument));
            case "add" -> elements.add(call.argument);
            default -> call.refused = !elements.remove(call.argument);
        }
    }

    private static Object element(PendingCall call) {
        return call.argument == null ? MARKER : call.argument;
    }

    @Override
    public int plantedCalls() {
        return 2;
    }

    /** Adds an element that is never removed, and then reports it as missing. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        return step == 0
                ? PendingCall.of("add", MARKER)
                : PendingCall.answered("contains", MARKER, List.of(MARKER, false));
    }
}
