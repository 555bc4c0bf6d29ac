package dev.faultline.checkers.generate;

/** An in-memory object on which the calls of simulated clients take effect atomically. */
interface SimulatedObject {
    /** A value that only an injected violation writes, so that no other call can explain a read of it. */
    long MARKER = -1;

    /** How many values there are in a small domain. */
    int SMALL = 5;

    /** Generates a client's next call. */
    PendingCall next(SplitMix random);

    /** Applies the call to the object and sets its result. */
    void apply(PendingCall call);

    /** Notifies the object that a call completed successfully. */
    default void acknowledged(PendingCall call) {}

    /** The number of consecutive calls that an injected violation needs. */
    int plantedCalls();

    /**
     * Returns one call of the injected violation, to be invoked after the previous one has completed. The last of them
     * cannot be linearized, whatever other clients do.
     *
     * @param step the index of the call, from 0
     */
    PendingCall planted(int step, SplitMix random);
}
