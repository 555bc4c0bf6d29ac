package dev.faultline.node.gossip;

/**
 * The phi accrual failure detector (Hayashibara, Defago, Yared and Katayama, SRDS 2004). It fits a normal distribution
 * to recent heartbeat intervals. Phi is the negative base-10 logarithm of the probability of a silence at least as long
 * as the current one, so 8 means one in 10^8 if the distribution fits.
 */
final class PhiAccrual implements FailureDetector {
    private static final int WINDOW = 200;
    /** Without this floor, very regular heartbeats would make the slightest delay look like a failure. */
    private static final double DEVIATION_MIN = 0.25;

    private static final double LN_10 = StrictMath.log(10);

    private final double threshold;
    private final double expected;
    private final double[] intervals = new double[WINDOW];
    private int count;
    private int next;
    private double sum;
    private double squares;
    private long heardAt;

    /** Creates a detector that expects an interval of {@code expectedNanos} until it has samples. */
    PhiAccrual(double threshold, long expectedNanos, long now) {
        this.threshold = threshold;
        this.expected = expectedNanos;
        heardAt = now;
        // Start with two samples whose standard deviation is half their mean.
        learn(0.5 * expected);
        learn(1.5 * expected);
    }

    @Override
    public void heard(long now) {
        if (!silent(now)) {
            // Gaps that counted as failures are excluded, because learning them would hide the next failure.
            learn((double) (now - heardAt));
        }
        heardAt = now;
    }

    private void learn(double interval) {
        if (count == WINDOW) {
            sum -= intervals[next];
            squares -= intervals[next] * intervals[next];
        } else {
            count++;
        }
        intervals[next] = interval;
        next = (next + 1) % WINDOW;
        sum += interval;
        squares += interval * interval;
    }

    @Override
    public boolean silent(long now) {
        // Fast path for the common case: below the mean interval, phi is at most 0.3.
        return (now - heardAt) * count > sum && phi(now) > threshold;
    }

    @Override
    public void excuse(long away) {
        heardAt += away;
    }

    double phi(long now) {
        double mean = sum / count;
        double variance = Math.max(0, squares / count - mean * mean);
        double deviation = Math.max(StrictMath.sqrt(variance), DEVIATION_MIN * expected);
        return -logOfTail((now - heardAt - mean) / deviation) / LN_10;
    }

    /**
     * The natural logarithm of the probability that a standard normal variable exceeds {@code z}. It uses Laplace's
     * continued fraction in the tail, where the probability would round to 0, and a power series near the center.
     */
    static double logOfTail(double z) {
        double density = -0.5 * z * z - 0.5 * StrictMath.log(2 * Math.PI);
        if (z > 3) {
            double fraction = z;
            for (int term = 40; term > 0; term--) {
                fraction = z + term / fraction;
            }
            return density - StrictMath.log(fraction);
        }
        if (z < -8) {
            return 0;
        }
        double sum = z;
        double term = z;
        for (int i = 3; Math.abs(term) > 1e-17; i += 2) {
            term *= z * z / i;
            sum += term;
        }
        return StrictMath.log(0.5 - StrictMath.exp(density) * sum);
    }
}
