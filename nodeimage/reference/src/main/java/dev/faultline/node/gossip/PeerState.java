package dev.faultline.node.gossip;

/** This node's failure detection state for another member. Times are on the monotonic clock. */
final class PeerState {
    static final long NEVER = Long.MAX_VALUE;

    final int id;
    final FailureDetector detector;
    Heartbeat pulse = Heartbeat.NONE;

    /** When it was marked as down. */
    long downSince = NEVER;

    /** The time of its last direct or indirect sign of life. Initially, it is when monitoring began. */
    long heardAt;

    /** When it began to report itself as faulted. */
    long faultedSince = NEVER;

    /** The ID of the outstanding ping, or 0 for none. */
    long ping;

    /** The deadline of that ping. */
    long pingEnds;

    PeerState(int id, FailureDetector detector, long now) {
        this.id = id;
        this.detector = detector;
        heardAt = now;
    }

    boolean down() {
        return downSince != NEVER;
    }

    Condition condition() {
        return down() ? Condition.FAULTED : pulse.condition();
    }
}
