package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Marks a generator that has no free thread and waits only for a completion, so that {@link ConcurrentBranches} can skip it.
 * Under full load, most thread groups are in this state at every poll.
 */
record AllThreadsBusy(Generator waiting) implements Generator {

    /** Returns the continuation of {@code answer}, marked as occupied if it is. */
    static Generator after(Pending answer, Context context) {
        boolean occupied = answer.askAgainNanos() == Pending.ON_COMPLETION
                && context.free().isEmpty();
        return occupied ? new AllThreadsBusy(answer.waiting()) : answer.waiting();
    }

    @Override
    public Next next(Context context) {
        return waiting.next(context);
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return waiting.completed(context, invocation, completion);
    }
}
