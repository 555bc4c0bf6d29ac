package dev.faultline.harness.generator;

import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import java.time.Duration;

/**
 * A pure, immutable value that decides which operation comes next. {@link Generators} creates and combines generators,
 * with the same combinators as Jepsen.
 */
public interface Generator {

    /**
     * Returns the next step in this context. It has no side effects except for logging, so two calls return the same
     * result.
     */
    Next next(Context context);

    /**
     * Returns the generator that continues after an operation has completed.
     *
     * @param context the state after the completion, in which the operation's thread is free again
     * @param invocation an invocation of this generator, or of one that runs beside it
     */
    default Generator completed(Context context, Invocation invocation, Completion completion) {
        return this;
    }

    /** Applies {@link Generators#stagger} to this generator. */
    default Generator stagger(Duration mean) {
        return Generators.stagger(mean, this);
    }

    /**
     * Like {@link #stagger(Duration)}, for intervals that are too short to sleep for. The generator catches up on
     * operations that are late by less than {@code slack}.
     */
    default Generator stagger(Duration mean, Duration slack) {
        return new Paced(Generators.nanos("mean", mean), Generators.nanos("slack", slack), true, 0, 0, this);
    }

    /** Applies {@link Generators#delay} to this generator. */
    default Generator delay(Duration interval) {
        return Generators.delay(interval, this);
    }

    /**
     * Spaces operations at random intervals whose mean follows a rate. Each interval is between zero and twice the
     * mean. The generator ends when the rate stays 0.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.stagger(ramp(10, 500, ofSeconds(30)))
     * // more and more users
     * }</pre>
     */
    default Generator stagger(Rate rate) {
        return VariableRate.of(rate, true, this);
    }

    /** Like {@link #stagger(Rate)}, but catches up on operations that are late by less than {@code slack}. */
    default Generator stagger(Rate rate, Duration slack) {
        return new VariableRate(rate, Generators.nanos("slack", slack), true, 0, VariableRate.UNSTARTED, 0, this);
    }

    /**
     * Spaces operations evenly at a rate, beginning as soon as the rate is above 0. The generator ends when the rate
     * stays 0.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.delay(step(1, 2, ofSeconds(2))).limit(5)
     * // read at 0, 1, 2, 2.5 and 3 s
     * }</pre>
     */
    default Generator delay(Rate rate) {
        return VariableRate.of(rate, false, this);
    }

    /** Applies {@link Generators#limit} to this generator. */
    default Generator limit(long operations) {
        return Generators.limit(operations, this);
    }

    /** Applies {@link Generators#timeLimit} to this generator. */
    default Generator timeLimit(Duration limit) {
        return Generators.timeLimit(limit, this);
    }

    /** Applies {@link Generators#trace} to this generator. */
    default Generator trace(String name) {
        return Generators.trace(name, this);
    }

    /** Continues with another generator when this one ends; see {@link Generators#then}. */
    default Generator then(Generator following) {
        return Generators.then(this, following);
    }
}
