package dev.faultline.compose;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long the leader probe may take where the user has set no limit. A probe can be slow because its program is, as {@code mongosh} is, or
 * because its node is paused. Waiting long for a paused node would hide the election that follows, so the limit is generous only until the
 * probe's usual time is known.
 */
final class LeaderProbeTimeout {
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(3);
    private static final Duration GENEROUS = Duration.ofSeconds(30);
    private static final int MARGIN = 3;

    /** Zero while the usual time is unknown. */
    private volatile Duration learned = Duration.ZERO;

    /** @param healthTimeout that of the nodes' health check; zero if they have none */
    Duration next(Duration healthTimeout) {
        Duration max = Collections.max(List.of(GENEROUS, healthTimeout));
        Duration typical = learned;
        return typical.isZero() ? max : Collections.min(List.of(typical, max));
    }

    /**
     * Learns from one round of probes.
     *
     * @param answerTimes of the probes that finished in time
     */
    void observe(List<Duration> answerTimes, boolean foundLeader) {
        if (answerTimes.isEmpty()) {
            learned = Duration.ZERO;
        } else if (foundLeader) {
            learned = Collections.max(
                    List.of(TIMEOUT_MIN, Collections.max(answerTimes).multipliedBy(MARGIN)));
        }
    }
}
