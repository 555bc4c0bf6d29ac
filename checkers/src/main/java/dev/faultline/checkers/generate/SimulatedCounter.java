package dev.faultline.checkers.generate;

/** A counter that only grows, by one. */
final class SimulatedCounter implements SimulatedObject {
    private long count;
    private long total;

    @Override
    public PendingCall next(SplitMix random) {
        return PendingCall.of(random.below(2) == 0 ? "read" : "increment", null);
    }

    @Override
    public void apply(PendingCall call) {
        if (call.function.equals("read")) {
            call.result = count;
        } else {
            count++;
        }
    }

    @Override
    public void acknowledged(PendingCall call) {
        total += call.function.equals("increment") ? 1 : 0;
    }

    @Override
    public int plantedCalls() {
        return 1;
    }

    /** Reads a count that is lower than the number of acknowledged increments. */
    @Override
    public PendingCall planted(int step, SplitMix random) {
        return PendingCall.answered("read", null, total - 1);
    }
}
