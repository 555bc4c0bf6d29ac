package dev.faultline.workloads.txn;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Generators;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * One client's final attempts to take the locks of a {@link HeldLockGenerator}. It repeats an attempt that got no answer, as in a stall
 * or on a connection that a fault has broken, but soon gives up on a node that does not serve.
 *
 * @param failures the attempts without an answer since the last one with an answer
 */
record FinalAcquireGenerator(int lock, int failures, long notBefore) implements Generator {
    private static final int FAILURES_MAX = 8;
    private static final long PAUSE_NANOS = 500_000_000;

    @Override
    public Next next(Context context) {
        if (lock == HeldLockGenerator.ACQUIRES.size() || failures == FAILURES_MAX) {
            return Next.DONE;
        }
        return context.now() < notBefore
                ? new Next.Pending(this, notBefore)
                : Generators.once(HeldLockGenerator.ACQUIRES.get(lock))
                        .next(context)
                        .within(rest -> this);
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return completion.outcome() == Completion.Outcome.OK || Mutex.HELD.equals(completion.error())
                ? new FinalAcquireGenerator(lock + 1, 0, 0)
                : new FinalAcquireGenerator(lock, failures + 1, context.now() + PAUSE_NANOS);
    }
}
