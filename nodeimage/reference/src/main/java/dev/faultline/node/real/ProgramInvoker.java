package dev.faultline.node.real;

import java.util.function.Consumer;

/** Calls the program, one call at a time on the event loop's thread, and stops after the first failure. */
final class ProgramInvoker {
    private final Consumer<Throwable> failure;
    private boolean ended;

    /** The callback {@code failure} receives the exception of a failed call. */
    ProgramInvoker(Consumer<Throwable> failure) {
        this.failure = failure;
    }

    void step(Runnable call) {
        if (ended) {
            return;
        }
        try {
            call.run();
        } catch (Throwable e) {
            // This includes Errors, because the program must not continue from a half-finished call.
            ended = true;
            failure.accept(e);
        }
    }

    void end() {
        ended = true;
    }
}
