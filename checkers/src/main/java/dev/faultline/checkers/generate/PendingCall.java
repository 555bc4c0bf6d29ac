package dev.faultline.checkers.generate;

import org.jspecify.annotations.Nullable;

/** An open operation of a simulated client. */
final class PendingCall {
    final String function;
    final @Nullable Object argument;

    /** The result, once the call has taken effect. By default it echoes the argument. */
    @Nullable
    Object result;

    /** Whether the call had no effect and completes with fail. */
    boolean refused;

    /** Whether the result is fixed regardless of the object's state, as part of an injected violation. */
    final boolean planted;

    private PendingCall(String function, @Nullable Object argument, @Nullable Object result, boolean planted) {
        this.function = function;
        this.argument = argument;
        this.result = result;
        this.planted = planted;
    }

    static PendingCall of(String function, @Nullable Object argument) {
        return new PendingCall(function, argument, argument, false);
    }

    static PendingCall answered(String function, @Nullable Object argument, @Nullable Object result) {
        return new PendingCall(function, argument, result, true);
    }
}
