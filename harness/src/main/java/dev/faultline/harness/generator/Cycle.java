package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Done;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Restarts a generator whenever it ends. Each round gets its own random numbers.
 *
 * @param fresh the generator's initial state
 * @param current its state in this round
 */
record Cycle(Generator fresh, long round, Generator current) implements Generator {

    @Override
    public Next next(Context context) {
        Next next = current.next(context.branch(round));
        if (!(next instanceof Done)) {
            return next.within(rest -> new Cycle(fresh, round, rest));
        }
        // An empty round ends the cycle, which would otherwise loop forever without time passing.
        return fresh.next(context.branch(round + 1)).within(rest -> new Cycle(fresh, round + 1, rest));
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        return new Cycle(fresh, round, current.completed(context.branch(round), invocation, completion));
    }
}
