package dev.faultline.workloads.queue;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * The final dequeues of one client. If they keep failing, the client slows down and finally gives up.
 *
 * @param failures how many dequeues have failed since the last success
 * @param firstFailure when the first of them ended
 * @param lastFailure when the last of them ended
 */
record DrainGenerator(int failures, long firstFailure, long lastFailure, Generator dequeues) implements Generator {
    private static final int FAILURES_WITHOUT_PAUSE = 20;
    private static final long PAUSE_NANOS = 1_000_000_000;

    /** Longer than the 5 s of failures at the end that make a run UNKNOWN. */
    private static final long TIMEOUT_NANOS = 15_000_000_000L;

    static Generator of(Generator dequeues) {
        return new DrainGenerator(0, 0, 0, dequeues);
    }

    @Override
    public Next next(Context context) {
        if (lastFailure - firstFailure >= TIMEOUT_NANOS) {
            return Next.DONE;
        }
        if (failures >= FAILURES_WITHOUT_PAUSE && context.now() < lastFailure + PAUSE_NANOS) {
            return new Next.Pending(this, lastFailure + PAUSE_NANOS);
        }
        return dequeues.next(context).within(rest -> new DrainGenerator(failures, firstFailure, lastFailure, rest));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        Generator rest = dequeues.completed(context, invocation, completion);
        return completion.outcome() == Completion.Outcome.OK
                ? of(rest)
                : new DrainGenerator(failures + 1, failures == 0 ? context.now() : firstFailure, context.now(), rest);
    }
}
