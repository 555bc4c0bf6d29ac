package dev.faultline.harness.client;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** An invocation in progress. It tracks whether the request was sent, and admits only one completion. */
final class InvocationAttempt {
    private enum State {
        WAITING,
        SENT,
        SETTLED
    }

    private final Invocation invocation;
    private final Consumer<Completion> done;
    private final boolean rushed;
    private final AtomicReference<State> state = new AtomicReference<>(State.WAITING);

    InvocationAttempt(Invocation invocation, Consumer<Completion> done) {
        this(invocation, done, false);
    }

    /**
     * @param rushed whether the invocation is part of a {@linkplain HighRateDetector period of high rate}
     */
    InvocationAttempt(Invocation invocation, Consumer<Completion> done, boolean rushed) {
        this.rushed = rushed;
        this.invocation = invocation;
        this.done = done;
    }

    Invocation invocation() {
        return invocation;
    }

    /** Must be called before sending. Returns false if the attempt is already settled and must not be sent. */
    boolean mayBeSent() {
        return state.compareAndSet(State.WAITING, State.SENT);
    }

    /** Tries to settle the attempt as never sent. If this returns true, the caller must call {@link #deliver}. */
    boolean settleUnsent() {
        return state.compareAndSet(State.WAITING, State.SETTLED);
    }

    /** Tries to settle an attempt that was sent. If this returns true, the caller must call {@link #deliver}. */
    boolean settleSent() {
        return state.compareAndSet(State.SENT, State.SETTLED);
    }

    boolean isRushed() {
        return rushed;
    }

    boolean isSettled() {
        return state.get() == State.SETTLED;
    }

    void deliver(Completion completion) {
        done.accept(completion);
    }
}
