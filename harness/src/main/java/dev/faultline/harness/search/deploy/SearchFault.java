package dev.faultline.harness.search.deploy;

import dev.faultline.harness.fault.Evidence;
import dev.faultline.harness.fault.Fault;
import dev.faultline.harness.fault.Field;
import dev.faultline.harness.fault.Injection;
import dev.faultline.harness.fault.kind.version.VersionChange;
import dev.faultline.harness.generator.Context;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.search.frame.OnDemandOperations;
import dev.faultline.harness.search.frame.OnDemandOperations.Request;
import dev.faultline.harness.search.frame.SearchTimer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * The fault under which a search of a deployment changes the stack. It lasts for the whole search, so that nothing else restarts a
 * node, or takes its exit for an incident.
 */
final class SearchFault {
    private final ToIntFunction<Fault> register;
    private final OnDemandOperations operations;
    private final SearchTimer timer;
    private final Changes fault;
    private int number;

    /** @param register returns the number with which the fault thread injects and heals a fault */
    SearchFault(ToIntFunction<Fault> register, OnDemandOperations operations, SearchTimer timer, Changes fault) {
        this.register = register;
        this.operations = operations;
        this.timer = timer;
        this.fault = fault;
    }

    void during(Runnable changes) {
        number = register.applyAsInt(fault);
        perform("inject");
        try {
            changes.run();
        } finally {
            if (!timer.isStopped()) {
                perform("heal");
            }
        }
    }

    private void perform(String function) {
        timer.join(operations.send(new Request(new Operation(function, number), Context.FAULTS)));
    }

    /** Such as {@code F1}. */
    String name() {
        return "F" + number;
    }

    /** @param proof returns what the engine has shown of the replaced containers; empty if there are none */
    record Changes(SortedSet<String> targets, String summary, Supplier<Optional<String>> proof) implements Fault {
        @Override
        public String kind() {
            return new VersionChange().name();
        }

        @Override
        public Set<String> stopped() {
            return targets;
        }

        @Override
        public Set<String> restarted() {
            return targets;
        }

        @Override
        public Injection inject(Field field) {
            long from = field.clock().nanos();
            return new Injection() {
                private long to = from;

                @Override
                public void observe() {
                    to = field.clock().nanos();
                }

                /** The search leaves the stack running, if it can. */
                @Override
                public void heal() {}

                @Override
                public Evidence evidence() {
                    Optional<String> seen = proof.get();
                    return new Evidence(
                            seen.isPresent(),
                            from,
                            to,
                            "the image and the settings of each container",
                            seen.orElse("no container ran the new version"),
                            Map.of());
                }
            };
        }
    }
}
