package dev.faultline.harness.run.fault;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.util.function.LongPredicate;

/**
 * A load that ends at its time limit, or as soon after it as it is no longer needed. It is done only when the load has
 * been told of all its completions, so that a closing load can go on from there.
 *
 * @param beganNanos when it was first asked; negative before
 * @param needed whether the load is needed at a moment after the time limit
 * @param ended whether no further operation begins
 */
record Overtime(Generator load, long limitNanos, long beganNanos, LongPredicate needed, boolean ended)
        implements Generator {
    private static final long LOOK_AGAIN_NANOS = 100_000_000;

    @Override
    public Next next(Context context) {
        long now = context.now();
        long began = beganNanos < 0 ? now : beganNanos;
        long end = began + limitNanos;
        Next next = ended || (now >= end && !needed.test(now))
                ? Next.DONE
                : load.next(context).within(rest -> new Overtime(rest, limitNanos, began, needed, false));
        if (next instanceof Next.Pending pending) {
            return new Next.Pending(
                    pending.waiting(), Math.min(pending.askAgainNanos(), now < end ? end : now + LOOK_AGAIN_NANOS));
        }
        return next instanceof Next.Done && !context.free().equals(context.all())
                ? Next.awaitingCompletion(new Overtime(load, limitNanos, began, needed, true))
                : next;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new Overtime(load.completed(context, invocation, completion), limitNanos, beganNanos, needed, ended);
    }
}
