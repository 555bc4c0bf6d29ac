package dev.faultline.node.gossip;

/** A failure detector for one member. All times are nanoseconds on this node's monotonic clock. */
interface FailureDetector {

    /** Records evidence that the member is alive. */
    void heard(long now);

    boolean silent(long now);

    /** Discounts a period in which this node itself was stalled and could receive nothing. */
    void excuse(long nanos);
}
