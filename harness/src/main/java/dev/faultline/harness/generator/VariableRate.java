package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;
import dev.faultline.harness.generator.Next.Ready;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;

/**
 * Emits operations at a rate that varies over time, and ends when the rate stays 0. As in {@link Paced}, an operation
 * that is late by less than one interval does not delay later ones. After a longer delay, the schedule restarts without
 * a burst.
 *
 * @param slackNanos lateness below this does not restart the schedule either
 * @param drawn whether each operation advances the position by a random amount from 0 to 2, instead of by 1
 * @param count the number of operations emitted so far
 * @param beganNanos the time of the first poll, or {@link #UNSTARTED} before it
 * @param position the next operation is due when the integral of the rate reaches this value
 */
record VariableRate(
        Rate rate, long slackNanos, boolean drawn, long count, long beganNanos, double position, Generator inner)
        implements Generator {
    static final long UNSTARTED = -1;

    static Generator of(Rate rate, boolean drawn, Generator inner) {
        return new VariableRate(rate, 0, drawn, 0, UNSTARTED, 0, inner);
    }

    @Override
    public Next next(Context context) {
        long began = beganNanos == UNSTARTED ? context.now() : beganNanos;
        long due = rate.nanosAfter(position);
        if (due == Rate.NEVER) {
            return Next.DONE;
        }
        Next next = inner.next(context.branch(0));
        if (!(next instanceof Ready)) {
            return next.within(waiting -> new VariableRate(rate, slackNanos, drawn, count, began, position, waiting));
        }
        if (context.now() < began + due) {
            return new Pending(new VariableRate(rate, slackNanos, drawn, count, began, position, inner), began + due);
        }
        double reached = rate.operationsWithin(context.now() - began);
        boolean inTime = reached - position < 1 || context.now() - began - due < slackNanos;
        double after = (inTime ? position : reached) + step(context);
        return next.within(rest -> new VariableRate(rate, slackNanos, drawn, count + 1, began, after, rest));
    }

    private double step(Context context) {
        return drawn ? 2 * context.dice(count).nextDouble() : 1;
    }

    @Override
    public Generator completed(Context context, Invocation invocation, Completion completion) {
        Generator updated = inner.completed(context.branch(0), invocation, completion);
        return new VariableRate(rate, slackNanos, drawn, count, beganNanos, position, updated);
    }
}
