package dev.faultline.harness.net.internal.call;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A message that waits in the relay, with all that follows it in its direction. The first decision about it counts. */
public final class HeldMessage {
    private final CallMessage message;
    private final Runnable closeConnection;
    private final BooleanSupplier closed;
    private final CompletableFuture<Boolean> delivered = new CompletableFuture<>();

    HeldMessage(CallMessage message, Runnable closeConnection, BooleanSupplier closed) {
        this.closed = closed;
        this.message = message;
        this.closeConnection = closeConnection;
    }

    public CallMessage message() {
        return message;
    }

    /** Whether its receiver has closed the connection, as after a timeout. */
    public boolean isAbandoned() {
        return closed.getAsBoolean();
    }

    /** Lets it pass, and returns whether it was still held. */
    public boolean deliver() {
        return delivered.complete(true);
    }

    /** Closes both ends of its connection, and returns whether it was still held. */
    public boolean drop() {
        boolean held = delivered.complete(false);
        if (held) {
            closeConnection.run();
        }
        return held;
    }

    boolean awaitDecision() {
        return delivered.join();
    }
}
