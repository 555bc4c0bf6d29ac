package dev.faultline.harness.junit;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** A fault that {@link ChaosContainers#inject} has put into effect. Use it with try-with-resources. */
public final class InjectedFault implements AutoCloseable {
    private final Supplier<String> heal;
    private final AtomicBoolean closed = new AtomicBoolean();

    InjectedFault(Supplier<String> heal) {
        this.heal = heal;
    }

    /**
     * Heals the fault and prints its proof. After the last active fault, restarted programs listen on their ports again,
     * and get 60 seconds to pass their container's health check and wait strategy. A second call does nothing.
     *
     * @throws AssertionError if the fault was not proved or could not be healed
     */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            System.out.println("Faultline: " + heal.get());
        }
    }
}
