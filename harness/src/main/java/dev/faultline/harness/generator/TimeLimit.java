package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Ends a generator {@code limitNanos} after its first poll.
 *
 * @param endNanos the deadline, or {@link #UNSTARTED} before the first poll
 */
record TimeLimit(long limitNanos, long endNanos, Generator inner) implements Generator {
    static final long UNSTARTED = -1;

    @Override
    public Next next(Context context) {
        long end = endNanos == UNSTARTED ? context.now() + limitNanos : endNanos;
        if (context.now() >= end) {
            return Next.DONE;
        }
        Next next = inner.next(context).within(rest -> new TimeLimit(limitNanos, end, rest));
        return next instanceof Pending pending
                ? new Pending(pending.waiting(), Math.min(pending.askAgainNanos(), end))
                : next;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new TimeLimit(limitNanos, endNanos, inner.completed(context, invocation, completion));
    }
}
