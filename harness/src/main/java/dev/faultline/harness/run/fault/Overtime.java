package dev.faultline.harness.run.fault;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.util.function.BooleanSupplier;

/**
 * A load that ends at its time limit, or as soon after it as it is no longer needed.
 *
 * @param beganNanos when it was first asked; negative before
 * @param needed may turn false only during an operation, whose completion makes the interpreter ask again
 */
record Overtime(Generator load, long limitNanos, long beganNanos, BooleanSupplier needed) implements Generator {

    @Override
    public Next next(Context context) {
        long began = beganNanos < 0 ? context.now() : beganNanos;
        long end = began + limitNanos;
        if (context.now() >= end && !needed.getAsBoolean()) {
            return Next.DONE;
        }
        Next next = load.next(context).within(rest -> new Overtime(rest, limitNanos, began, needed));
        return context.now() < end && next instanceof Next.Pending pending
                ? new Next.Pending(pending.waiting(), Math.min(pending.askAgainNanos(), end))
                : next;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new Overtime(load.completed(context, invocation, completion), limitNanos, beganNanos, needed);
    }
}
