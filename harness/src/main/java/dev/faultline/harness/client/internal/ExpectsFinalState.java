package dev.faultline.harness.client.internal;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Options;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A workload that can tell from the operations so far whether a final read is wrong. The run then repeats the final
 * reads while they are, because even nodes that agree may all be behind.
 */
public interface ExpectsFinalState {
    /** What is expected before the first operation; empty if a wrong final read is no reason to read again. */
    Optional<Expectation> expectation(Options options);

    /** What the operations so far allow a final read to return. Immutable. */
    interface Expectation {
        /** The expectation once this operation has ended too. */
        Expectation after(Invocation invocation, Completion completion);

        /** Whether a final read of this value is wrong in a way that a later read might correct. */
        boolean isUnmetBy(@Nullable Object value);
    }
}
