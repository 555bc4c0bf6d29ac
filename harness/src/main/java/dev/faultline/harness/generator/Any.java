package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Chooses at random among the generators that have an operation ready. Unlike {@link Concurrent}, it polls all of them on
 * every call. A sleep in a branch therefore starts at the first call, not when that branch is first chosen, and the
 * share of a branch that waits or has ended is divided evenly among the others.
 */
record Any(ConcurrentBranches branches, long count) implements Generator {

    @Override
    public Next next(Context context) {
        return branches.nextOfReady(
                context.dice(count),
                context::branch,
                rest -> new Any(rest, count + 1),
                waiting -> new Any(waiting, count));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new Any(branches.completedAll(context, invocation, completion), count);
    }
}
