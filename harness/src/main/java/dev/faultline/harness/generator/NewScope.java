package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/** Starts a new scope for {@link Turn#ordinal} and {@link Turn#lastOk}. */
record NewScope(ScopeState memory, Generator inner) implements Generator {

    @Override
    public Next next(Context context) {
        return inner.next(context.remembering(memory))
                .within(rest -> new NewScope(memory.invoked(), rest), waiting -> new NewScope(memory, waiting));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        ScopeState after = memory.completed(invocation, completion);
        return new NewScope(after, inner.completed(context.remembering(after), invocation, completion));
    }
}
