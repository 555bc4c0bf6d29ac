package dev.faultline.node.takeover;

import java.util.List;

/** Failover metrics of the tasks that this node has reassigned. */
final class FailoverMetrics {
    private static final long MILLI = 1_000_000;

    private long number;
    private long sumNanos;
    private long nanosMax;

    /** Records a reassignment {@code nanos} after the previous assignee was found to be down. */
    void takenOver(long nanos) {
        number++;
        sumNanos += nanos;
        nanosMax = Math.max(nanosMax, nanos);
    }

    List<String> lines(int open) {
        return List.of(
                "open-tasks=" + open,
                "taken-over=" + number,
                "takeover-millis-mean=" + (number == 0 ? 0 : sumNanos / number / MILLI),
                "takeover-millis-max=" + nanosMax / MILLI);
    }
}
