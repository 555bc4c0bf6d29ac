package dev.faultline.workloads.watch;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.util.function.LongFunction;

/**
 * Writes until a write succeeds, and then continues with a generator that depends on the revision of that write.
 *
 * @param started whether a write has been invoked; earlier completions belong to other generators
 */
record WriteThenContinue(Generator writes, LongFunction<Generator> rest, boolean started) implements Generator {

    @Override
    public Next next(Context context) {
        return writes.next(context)
                .within(
                        ready -> new WriteThenContinue(ready, rest, true),
                        waiting -> new WriteThenContinue(waiting, rest, started));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        boolean written = started && invocation.function().equals("write");
        return written && completion.outcome() == Completion.Outcome.OK
                ? rest.apply(WatchOperationAdapter.number(WatchOperationAdapter.field(completion.value(), "revision")))
                : new WriteThenContinue(writes.completed(context, invocation, completion), rest, started);
    }
}
