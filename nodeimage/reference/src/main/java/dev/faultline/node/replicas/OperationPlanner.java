package dev.faultline.node.replicas;

import dev.faultline.node.datum.Context;
import dev.faultline.node.datum.Datum;
import dev.faultline.node.datum.Elements;
import dev.faultline.node.datum.NumberSet;
import dev.faultline.node.datum.Register;
import dev.faultline.node.datum.Siblings;
import dev.faultline.node.datum.Tally;
import dev.faultline.node.datum.Whole;
import dev.faultline.node.protocol.CounterOperation;
import dev.faultline.node.protocol.Operation;
import dev.faultline.node.protocol.RegisterOperation;
import dev.faultline.node.protocol.SetOperation;
import dev.faultline.node.protocol.Value;
import org.jspecify.annotations.Nullable;

/** Translates client operations into plans. */
record OperationPlanner(int self, ReplicaOptions options, WriteTimestamps stamps) {
    /**
     * Returns the plan for an operation.
     *
     * @param seen see {@link WriteTimestamps#next}
     * @throws UnsupportedOperationException if quorum replication cannot implement it; the message says what it needs
     */
    OperationPlan of(Operation operation, long seen) {
        if (operation instanceof RegisterOperation.Read read) {
            return OperationPlan.reading(register(read.key()), OperationPlanner::value);
        }
        if (operation instanceof RegisterOperation.Write write) {
            return new OperationPlan(
                    register(write.key()),
                    options.versions() == ReplicaOptions.Versions.QUORUM,
                    false,
                    found -> new Register(stamps.next(found, seen), write.value()),
                    written -> Value.Nothing.VALUE);
        }
        if (operation instanceof RegisterOperation.CompareAndSet) {
            throw new UnsupportedOperationException("compare-and-set needs registers=caspaxos");
        }
        if (operation instanceof SetOperation.Read read) {
            return OperationPlan.reading(
                    set(read.name()), found -> new Value.Numbers(numbers(found).toList()));
        }
        if (operation instanceof SetOperation.Add add) {
            return adding(set(add.name()), add.value(), seen);
        }
        if (operation instanceof CounterOperation.Read read) {
            return OperationPlan.reading(counter(read.name()), OperationPlanner::sum);
        }
        if (operation instanceof CounterOperation.Add add) {
            return new OperationPlan(
                    counter(add.name()),
                    true,
                    true,
                    found -> tally(found).plus(self, add.delta()),
                    OperationPlanner::sum);
        }
        throw new UnsupportedOperationException(
                "\"" + operation + "\" needs an order of all changes, which copies have not");
    }

    private OperationPlan adding(String key, long value, long seen) {
        return switch (options.sets()) {
            case MERGE ->
                new OperationPlan(key, false, false, found -> Elements.of(value), added -> Value.Nothing.VALUE);
            case SIBLINGS ->
                new OperationPlan(key, true, true, found -> replaced(found, value), added -> Value.Nothing.VALUE);
            case LAST_WRITER ->
                new OperationPlan(
                        key,
                        true,
                        false,
                        found -> new Whole(
                                stamps.next(found, seen), numbers(found).with(value)),
                        added -> Value.Nothing.VALUE);
        };
    }

    /** Returns a new version that supersedes all the siblings that were read. */
    private Siblings replaced(@Nullable Datum found, long value) {
        Context read = found instanceof Siblings siblings ? siblings.context() : Context.NONE;
        return Siblings.NONE.with(
                read, self, read.last(self) + 1, numbers(found).with(value));
    }

    /** Returns the same value with a new timestamp. */
    Datum stampedAgain(Datum datum) {
        return datum instanceof Register register
                ? new Register(stamps.next(datum, register.stamp().time()), register.value())
                : datum;
    }

    private static String register(String key) {
        return "register/" + key;
    }

    private static String set(String name) {
        return "set/" + name;
    }

    private static String counter(String name) {
        return "counter/" + name;
    }

    private static NumberSet numbers(@Nullable Datum set) {
        if (set instanceof Elements elements) {
            return elements.numbers();
        }
        if (set instanceof Siblings siblings) {
            return siblings.values();
        }
        return set instanceof Whole whole ? whole.numbers() : NumberSet.EMPTY;
    }

    private static Tally tally(@Nullable Datum counter) {
        return counter instanceof Tally tally ? tally : Tally.ZERO;
    }

    private static Value sum(@Nullable Datum counter) {
        return new Value.Number(tally(counter).sum());
    }

    private static Value value(@Nullable Datum datum) {
        return datum instanceof Register register && register.value() != null
                ? new Value.Number(register.value())
                : Value.Nothing.VALUE;
    }
}
