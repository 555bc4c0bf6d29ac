package dev.faultline.harness.operation;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An operation handed to a process.
 *
 * @param nanos when, on the run's clock
 * @param thread the worker that carries the process: 0 .. clients - 1, or -1 for the thread of the faults
 * @param process the logical process; a worker whose operation ended unknown goes on as a new one
 */
public record Invocation(
        long nanos,
        int thread,
        long process,
        String function,
        @Nullable Object value) {

    /** A UUID that no other invocation of the run has, for use as an idempotency key. */
    public String id() {
        return UUID.nameUUIDFromBytes((process + "@" + nanos).getBytes(StandardCharsets.UTF_8))
                .toString();
    }
}
