package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Repeats a generator's next operation without advancing the generator. Each repetition gets its own random numbers.
 *
 * @param count the number of operations emitted so far
 */
record RepeatSameOperation(long left, long count, Generator inner) implements Generator {
    RepeatSameOperation {
        if (left < 0) {
            throw new IllegalArgumentException("repeat must be 0 operations or more, not " + left);
        }
    }

    @Override
    public Next next(Context context) {
        return left == 0
                ? Next.DONE
                : inner.next(context.branch(count))
                        .within(
                                rest -> new RepeatSameOperation(left - 1, count + 1, inner),
                                waiting -> new RepeatSameOperation(left, count, waiting));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new RepeatSameOperation(left, count, inner.completed(context.branch(count), invocation, completion));
    }
}
