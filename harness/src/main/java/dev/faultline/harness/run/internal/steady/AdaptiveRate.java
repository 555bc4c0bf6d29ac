package dev.faultline.harness.run.internal.steady;

import dev.faultline.harness.generator.Context;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.generator.Next;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.time.Duration;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;

/**
 * The default rate, which is lowered during the warm-up while this machine is saturated and the clients fall behind. A
 * system that is slow on an idle machine keeps the rate, since a lower one would only test it less.
 *
 * <p>Throughput is measured in steps of one second. The rate fits if the clients keep up with it, the machine has CPU
 * to spare, or it is already the minimum.
 */
public final class AdaptiveRate {
    private static final long STEP_NANOS = 1_000_000_000;
    private static final double SATURATED = 0.9;
    private static final double KEEPS_UP = 0.85;

    /** Faults and recoveries need CPU time too, so the new rate is only this share of what was achieved. */
    private static final double HEADROOM = 0.6;

    /** The rate is never lowered below this many operations a second. */
    private static final double RATE_MIN = 20;

    /** How long the first fault may wait for a rate that fits. */
    private static final long WAIT_NANOS_MAX = 2_000_000_000;

    private final DoubleSupplier machineLoad;
    private final DoubleConsumer announce;
    private double rate;
    private long stepBegan = -1;
    private int steps;
    private long replies;
    private boolean fits = true;

    /**
     * @param machineLoad the busy share of the machine's processors since the previous call
     * @param announce receives each lower rate
     */
    public AdaptiveRate(double rate, DoubleSupplier machineLoad, DoubleConsumer announce) {
        this.rate = rate;
        this.machineLoad = machineLoad;
        this.announce = announce;
    }

    /** Counts an operation of the warm-up that has just ended. */
    void completed(long now) {
        if (stepBegan < 0) {
            stepBegan = now;
            double unused = machineLoad.getAsDouble();
        }
        replies++;
        if (now - stepBegan < STEP_NANOS) {
            if (steps == 0) {
                // An early fault waits for the first step only if the clients have lagged since the load began.
                fits = (double) replies >= KEEPS_UP * rate * (double) now / 1e9;
            }
            return;
        }
        double achieved = (double) replies * 1e9 / (double) (now - stepBegan);
        fits = machineLoad.getAsDouble() < SATURATED || achieved >= KEEPS_UP * rate || rate <= RATE_MIN;
        stepBegan = now;
        replies = 0;
        // In the first step, JIT compilation uses much of the CPU.
        if (++steps > 1 && !fits) {
            rate = Math.max(RATE_MIN, 10 * Math.floor(Math.max(rate / 2, HEADROOM * achieved) / 10));
            announce.accept(rate);
        }
    }

    /** Whether the first fault may start, because the rate fits or the fault has waited long enough. */
    boolean isSettled(long waitedNanos) {
        // Only the second step can lower the rate, and slowly starting clients postpone it.
        return fits || waitedNanos >= WAIT_NANOS_MAX + (steps < 2 ? 2 * STEP_NANOS : 0);
    }

    /** Operations per second. */
    public double rate() {
        return rate;
    }

    /** Like {@link Generator#stagger(Duration, Duration)}, at the current rate. */
    public Generator pace(Generator operations, Duration slack) {
        return new Staggered(this, slack.toNanos(), 0, 0, operations);
    }

    private record Staggered(AdaptiveRate fitted, long slackNanos, long count, long due, Generator inner)
            implements Generator {
        @Override
        public Next next(Context context) {
            long now = context.now();
            Next next = inner.next(context.branch(0));
            if (next instanceof Next.Ready && now < due) {
                return new Next.Pending(this, due);
            }
            long mean = Math.round(1e9 / fitted.rate);
            long following = (now - due < Math.max(mean, slackNanos) ? due : now)
                    + (long) (context.dice(count).nextDouble() * 2 * (double) mean);
            return next.within(rest -> new Staggered(fitted, slackNanos, count + 1, following, rest), this::with);
        }

        @Override
        public Generator completed(Context context, Invocation invocation, Completion completion) {
            return with(inner.completed(context.branch(0), invocation, completion));
        }

        private Generator with(Generator operations) {
            return new Staggered(fitted, slackNanos, count, due, operations);
        }
    }
}
