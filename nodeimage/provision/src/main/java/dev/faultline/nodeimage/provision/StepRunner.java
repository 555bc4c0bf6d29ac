package dev.faultline.nodeimage.provision;

import java.util.Optional;
import java.util.function.Supplier;

/** Runs provisioning steps. Each step checks for an existing result first, is timed, and reports its progress. */
record StepRunner(Machine machine, Progress progress) {
    /** Lets a running step report its current activity. */
    interface Work {
        void activity(String activity);
    }

    /** Creates the missing item and returns its name. */
    interface Maker {
        String make(Work work);
    }

    /** Returns what {@code find} finds, or else what {@code factory} makes. */
    String provide(String name, Supplier<Optional<String>> find, Maker factory) {
        long started = machine.nanos();
        Optional<String> existing = find.get();
        String detail = existing.orElseGet(() -> factory.make(activity -> progress.working(name, activity)));
        progress.done(new Step(name, detail, existing.isPresent(), (machine.nanos() - started) / 1_000_000));
        return detail;
    }
}
