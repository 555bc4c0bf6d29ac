package dev.faultline.checkers.generate;

import java.util.ArrayDeque;
import java.util.Deque;

/** A queue or a stack. A removal fails when the collection is empty. */
final class SimulatedCollection implements SimulatedObject {
    private final boolean lastInFirstOut;
    private final String put;
    private final String take;
    private final boolean unique;
    private final Deque<Object> elements = new ArrayDeque<>();
    private long added;

    private SimulatedCollection(boolean lastInFirstOut, String put, String take, boolean unique) {
        this.lastInFirstOut = lastInFirstOut;
        this.put = put;
        this.take = take;
        this.unique = unique;
    }

    static SimulatedCollection queue(boolean unique) {
        return new SimulatedCollection(false, "enqueue", "dequeue", unique);
    }

    static SimulatedCollection stack(boolean unique) {
        return new SimulatedCollection(true, "push", "pop", unique);
    }

    @Override
    public PendingCall next(SplitMix random) {
        return random.below(2) == 0
                ? PendingCall.of(put, unique ? added++ : (long) random.below(SMALL))
                : PendingCall.of(take, null);
    }

    @Override
    public void apply(PendingCall call) {
        if (call.function.equals(put) && call.argument != null) {
            elements.addLast(call.argument);
            return;
        }
        call.result = lastInFirstOut ? elements.pollLast() : elements.pollFirst();
        call.refused = call.result == null;
    }

    @Override
    public int plantedCalls() {
        return 3;
    }

    /** Inserts an element once and removes it twice. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        return step == 0 ? PendingCall.answered(put, MARKER, MARKER) : PendingCall.answered(take, null, MARKER);
    }
}
