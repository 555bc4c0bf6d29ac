package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/** Runs generators concurrently. Polling starts at a random one, which breaks ties between those that are ready. */
record Concurrent(ConcurrentBranches branches, long count) implements Generator {

    @Override
    public Next next(Context context) {
        if (branches.size() == 0) {
            return Next.DONE;
        }
        return branches.next(
                context.dice(count).below(branches.size()),
                any -> !context.free().isEmpty(),
                context::branch,
                rest -> new Concurrent(rest, count + 1),
                waiting -> new Concurrent(waiting, count));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new Concurrent(branches.completedAll(context, invocation, completion), count);
    }
}
