package dev.faultline.node.replicas;

import dev.faultline.node.datum.Datum;
import dev.faultline.node.protocol.Value;
import dev.faultline.node.replicas.ReplicaOptions.Level;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The reads and writes of one key's replicas that implement an operation.
 *
 * @param looks whether it reads from the owners first; always true for a read
 * @param counts whether the new value builds on all of this node's earlier writes, and so must be persisted here before
 *     it is sent
 * @param write computes the value for the owners to merge from the value read; null for a read
 * @param answer computes the client's result from the value read or written
 * @param level the consistency level, or null for the cluster's default
 */
record OperationPlan(
        String key,
        boolean looks,
        boolean counts,
        @Nullable Function<@Nullable Datum, Datum> write,
        Function<@Nullable Datum, Value> answer,
        @Nullable Level level) {

    /** Creates a plan with the default consistency level. */
    OperationPlan(
            String key,
            boolean looks,
            boolean counts,
            @Nullable Function<@Nullable Datum, Datum> write,
            Function<@Nullable Datum, Value> answer) {
        this(key, looks, counts, write, answer, null);
    }

    static OperationPlan reading(String key, Function<@Nullable Datum, Value> answer) {
        return new OperationPlan(key, true, false, null, answer);
    }

    OperationPlan at(@Nullable Level wanted) {
        return new OperationPlan(key, looks, counts, write, answer, wanted);
    }

    /** The number of replies that the read phase needs. */
    int found(ReplicaOptions options, int owners) {
        // A write needs its write quorum anyway. Requiring it here lets the write fail without any effect.
        return writes()
                ? Math.max(options.read().of(owners), written(options, owners))
                : (level == null ? options.read() : level).of(owners);
    }

    /** The number of acknowledgements that the write phase needs. A read's write-back uses the default level. */
    int written(ReplicaOptions options, int owners) {
        return (level == null || !writes() ? options.write() : level).of(owners);
    }

    boolean writes() {
        return write != null;
    }

    /** Applies {@link #write} to the value read. */
    Datum written(@Nullable Datum found) {
        return Objects.requireNonNull(write, "an operation that reads").apply(found);
    }
}
