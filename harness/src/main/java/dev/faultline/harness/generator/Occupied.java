package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * A generator that has no free thread and has said that only a completion can change its answer: {@link Branches} passes it over. Under
 * full load that is so of most groups of threads, for each operation.
 */
record Occupied(Generator waiting) implements Generator {

    /** What goes on after that answer in that context. */
    static Generator after(Pending answer, Context context) {
        boolean occupied = answer.askAgainNanos() == Pending.ON_COMPLETION
                && context.free().isEmpty();
        return occupied ? new Occupied(answer.waiting()) : answer.waiting();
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
