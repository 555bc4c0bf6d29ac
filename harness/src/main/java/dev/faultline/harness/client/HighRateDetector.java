package dev.faultline.harness.client;

/**
 * Decides whether operations come so fast that waking a thread for each holds them up. That is so above 80,000 a
 * second, and above 8,000 a second if the clients are crowded: most operations begin while at least a third of the
 * other clients are busy.
 *
 * <p>Clients that are mostly idle would yield in vain, and on a busy machine a thread that has yielded starts its
 * operation later than a thread that is woken.
 */
final class HighRateDetector {
    private static final int OPERATIONS = 1000;
    private static final long WITHIN_NANOS = 12_500_000;
    private static final long CROWDED_WITHIN_NANOS = 125_000_000;

    private int counted;
    private int crowded;
    private long sinceNanos;
    private boolean on;

    /**
     * Counts an operation, and returns whether it is part of a rush.
     *
     * @param busy how many of the other clients have an operation open
     * @param others how many other clients there are
     */
    boolean includes(long nanos, int busy, int others) {
        if (3 * busy >= others) {
            crowded++;
        }
        long took = nanos - sinceNanos;
        if (++counted == OPERATIONS || took >= CROWDED_WITHIN_NANOS) {
            on = took < (2 * crowded > counted ? CROWDED_WITHIN_NANOS : WITHIN_NANOS);
            counted = 0;
            crowded = 0;
            sinceNanos = nanos;
        }
        return on;
    }
}
