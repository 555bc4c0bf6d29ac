package dev.faultline.harness.generator;

import java.time.Duration;
import java.util.List;

/**
 * A rate in operations per second over all threads, as a function of the time since a generator's first use. It paces
 * {@link Generator#stagger(Rate)} and {@link Generator#delay(Rate)}.
 *
 * <p>The function is piecewise linear, so its integral (how many operations are due) and the integral's inverse (when
 * the next is due) are exact. Neither depends on how often the generator is polled.
 */
public final class Rate {
    /** The due time of an operation that never becomes due, because the rate stays 0. */
    static final long NEVER = Long.MAX_VALUE;

    private static final double MAX = 1_000_000;

    /** A tolerance far below one operation, and far above the rounding error that a run accumulates. */
    private static final double ROUNDING = 1e-6;

    private static final double NANOS = 1e9;

    /** A straight line from one rate to another. */
    private record Piece(double from, double to, double seconds) {

        double operations() {
            return operations(seconds);
        }

        double operations(double elapsed) {
            return elapsed * (from + rate(elapsed)) / 2;
        }

        double rate(double elapsed) {
            return from + (to - from) * elapsed / seconds;
        }

        /**
         * Solves the quadratic in the form that avoids cancellation. {@code operations} must be below the piece's
         * total.
         */
        double secondsUntil(double operations) {
            double slope = (to - from) / seconds;
            return operations <= 0
                    ? 0
                    : 2 * operations / (from + Math.sqrt(Math.max(0, from * from + 2 * slope * operations)));
        }
    }

    private final List<Piece> pieces;

    /** Whether the pieces repeat periodically. Otherwise the last rate holds forever. */
    private final boolean recurring;

    private Rate(List<Piece> pieces, boolean recurring) {
        this.pieces = pieces;
        this.recurring = recurring;
    }

    /**
     * Returns a constant rate.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.delay(constant(200))
     * // a read every 5 ms
     * }</pre>
     *
     * @throws IllegalArgumentException when the rate is negative or above a million
     */
    public static Rate constant(double rate) {
        return new Rate(List.of(new Piece(checked("rate", rate), rate, 1)), true);
    }

    /**
     * Returns a rate that changes linearly and then stays at its final value.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.stagger(ramp(10, 500, ofSeconds(30)))
     * // 10 reads a second at first, 255 after 15 s, 500 after 30 s and from then on
     * }</pre>
     *
     * @throws IllegalArgumentException when a rate is negative or above a million, or {@code over} is not positive
     */
    public static Rate ramp(double from, double to, Duration over) {
        return new Rate(List.of(new Piece(checked("from", from), checked("to", to), seconds("over", over))), false);
    }

    /**
     * Returns a rate that jumps from one value to another at a given time.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.stagger(step(50, 400, ofSeconds(20)))
     * // 50 reads a second for 20 s, then 400
     * }</pre>
     *
     * @throws IllegalArgumentException when a rate is negative or above a million, or {@code after} is not positive
     */
    public static Rate step(double before, double then, Duration after) {
        return new Rate(
                List.of(
                        new Piece(checked("before", before), before, seconds("after", after)),
                        new Piece(checked("then", then), then, 1)),
                false);
    }

    /**
     * Returns a base rate with a peak at the end of every period.
     *
     * <pre>{@code
     * Generator reads = repeat(new Operation("read", null));
     * reads.stagger(burst(20, 1_000, ofSeconds(10), ofSeconds(1)))
     * // 20 reads a second for 9 s, 1000 for 1 s, 20 for 9 s ...
     * }</pre>
     *
     * @param every the period
     * @param length how long each peak lasts
     * @throws IllegalArgumentException when a rate is negative or above a million, {@code length} is not positive, or
     *     {@code every} is not longer
     */
    public static Rate burst(double base, double peak, Duration every, Duration length) {
        double high = seconds("length", length);
        if (every.compareTo(length) <= 0) {
            throw new IllegalArgumentException("every must be longer than the burst, " + length + ", not " + every);
        }
        double low = seconds("every", every) - high;
        return new Rate(
                List.of(new Piece(checked("base", base), base, low), new Piece(checked("peak", peak), peak, high)),
                true);
    }

    /** Concatenates rates, none of which may be periodic. */
    static Rate inTurn(List<Rate> rates) {
        return new Rate(rates.stream().flatMap(rate -> rate.pieces.stream()).toList(), false);
    }

    /** Returns the operations per second at a given time. At a jump, it returns the new rate. */
    public double at(Duration sinceBegin) {
        double left = sinceBegin.toNanos() / NANOS;
        if (recurring) {
            left %= pieces.stream().mapToDouble(Piece::seconds).sum();
        }
        for (Piece piece : pieces) {
            if (left < piece.seconds()) {
                return piece.rate(left);
            }
            left -= piece.seconds();
        }
        return last();
    }

    /** How many operations are due within the first {@code nanos}. */
    public double operationsWithin(long nanos) {
        double left = nanos / NANOS;
        double operations = 0;
        if (recurring) {
            double period = pieces.stream().mapToDouble(Piece::seconds).sum();
            double periods = Math.floor(left / period);
            operations = periods * operationsOfAPeriod();
            left -= periods * period;
        }
        for (Piece piece : pieces) {
            operations += piece.operations(Math.min(left, piece.seconds()));
            left -= Math.min(left, piece.seconds());
        }
        return recurring ? operations : operations + left * last();
    }

    /**
     * Returns when the operation after the first {@code operations} is due, in nanoseconds, or {@link Long#MAX_VALUE}
     * if it never is. This is the latest time at which the integral is at most {@code operations}, so no operation
     * falls inside a period whose rate is 0.
     */
    public long nanosAfter(double operations) {
        double left = operations;
        double seconds = 0;
        if (recurring) {
            double max = operationsOfAPeriod();
            if (max == 0) {
                return NEVER;
            }
            double periods = Math.floor((left + ROUNDING) / max);
            left = Math.max(0, left - periods * max);
            seconds = periods * pieces.stream().mapToDouble(Piece::seconds).sum();
        }
        for (Piece piece : pieces) {
            if (left + ROUNDING < piece.operations()) {
                return Math.round((seconds + piece.secondsUntil(left)) * NANOS);
            }
            left = Math.max(0, left - piece.operations());
            seconds += piece.seconds();
        }
        return last() == 0 ? NEVER : Math.round((seconds + left / last()) * NANOS);
    }

    private double operationsOfAPeriod() {
        return pieces.stream().mapToDouble(Piece::operations).sum();
    }

    private double last() {
        return pieces.get(pieces.size() - 1).to();
    }

    private static double checked(String name, double rate) {
        if (!(rate >= 0 && rate <= MAX)) {
            throw new IllegalArgumentException(name + " must be 0 to 1000000 operations a second, not " + rate);
        }
        return rate;
    }

    private static double seconds(String name, Duration duration) {
        if (duration.isZero()) {
            throw new IllegalArgumentException(name + " must be positive, not " + duration);
        }
        return Generators.nanos(name, duration) / NANOS;
    }
}
