package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.generator.Next.Ready;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/** Runs two generators concurrently until the leading one ends. */
record WithBackground(Generator leading, Generator other) implements Generator {

    @Override
    public Next next(Context context) {
        Next first = leading.next(context.branch(0));
        if (!(first instanceof Pending waiting)) {
            return first.within(rest -> new WithBackground(rest, other));
        }
        Next second = other.next(context.branch(1));
        if (second instanceof Ready ready) {
            return ready.within(rest -> new WithBackground(waiting.waiting(), rest));
        }
        return second instanceof Pending also
                ? new Pending(
                        new WithBackground(waiting.waiting(), also.waiting()),
                        Math.min(waiting.askAgainNanos(), also.askAgainNanos()))
                : first;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new WithBackground(
                leading.completed(context.branch(0), invocation, completion),
                other.completed(context.branch(1), invocation, completion));
    }
}
