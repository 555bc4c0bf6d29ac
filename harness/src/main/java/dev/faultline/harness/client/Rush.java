package dev.faultline.harness.client;

/** Whether operations come so fast that waking a thread for each holds them up: more than 40,000 a second. */
final class Rush {
    private static final int OPERATIONS = 1000;
    private static final long WITHIN_NANOS = 25_000_000;

    private int counted;
    private long sinceNanos;
    private boolean on;

    /** Counts an operation, and tells whether it is one of a rush. */
    boolean includes(long nanos) {
        boolean inTime = nanos - sinceNanos < WITHIN_NANOS;
        if (++counted == OPERATIONS || !inTime) {
            on = inTime;
            counted = 0;
            sinceNanos = nanos;
        }
        return on;
    }
}
