package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Ready;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Completion.Outcome;
import dev.faultline.harness.operation.Invocation;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Emits a generator's operations until one succeeds with a matching value. Other generators' operations do not count.
 *
 * @param open the threads on which one of this generator's operations is in progress
 */
record UntilOk(Predicate<@Nullable Object> wanted, Threads open, boolean succeeded, Generator inner)
        implements Generator {

    @Override
    public Next next(Context context) {
        if (succeeded) {
            return Next.DONE;
        }
        Next next = inner.next(context);
        Threads with = next instanceof Ready ready ? open.with(ready.thread()) : open;
        return next.within(rest -> new UntilOk(wanted, with, false, rest));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        boolean own = open.contains(invocation.thread());
        return new UntilOk(
                wanted,
                open.without(invocation.thread()),
                succeeded || (own && completion.outcome() == Outcome.OK && wanted.test(completion.value())),
                inner.completed(context, invocation, completion));
    }
}
