package dev.faultline.harness.generator;

import dev.faultline.harness.generator.Next.Pending;

/**
 * Emits nothing and ends after a delay.
 *
 * @param endNanos when it ends, or {@link #UNSTARTED} before the first poll
 */
record Sleep(long nanos, long endNanos) implements Generator {
    static final long UNSTARTED = -1;

    @Override
    public Next next(Context context) {
        long end = endNanos == UNSTARTED ? context.now() + nanos : endNanos;
        return context.now() >= end ? Next.DONE : new Pending(new Sleep(nanos, end), end);
    }
}
