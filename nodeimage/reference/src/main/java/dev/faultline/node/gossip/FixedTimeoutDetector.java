package dev.faultline.node.gossip;

/** A failure detector with a fixed timeout. */
final class FixedTimeoutDetector implements FailureDetector {
    private final long nanos;
    private long heardAt;

    FixedTimeoutDetector(long nanos, long now) {
        this.nanos = nanos;
        heardAt = now;
    }

    @Override
    public void heard(long now) {
        heardAt = now;
    }

    @Override
    public boolean silent(long now) {
        return now - heardAt > nanos;
    }

    @Override
    public void excuse(long away) {
        heardAt += away;
    }
}
