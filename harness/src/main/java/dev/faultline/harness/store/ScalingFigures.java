package dev.faultline.harness.store;

/**
 * How an autoscaler followed one rise or fall of the offered load, in {@code metrics.json}.
 *
 * @param out whether the load rose
 * @param began when the load began to change, in nanoseconds of the history's clock
 * @param from the number of ready pods at that time
 * @param to the number of pods that the workload had to reach
 * @param nanos how long that took; if it was not reached, the time until the load changed again or ended
 */
public record ScalingFigures(
        String workload, boolean out, long began, long from, long to, long nanos, boolean reached) {
    /** The kind of the events that give the number of pods that a workload is to have. {@link NodeEvent#term} holds the number. */
    public static final String WANTED = NodeEvent.KUBERNETES + "pods-wanted";

    /** The same for the number of its pods that are ready. */
    public static final String READY = NodeEvent.KUBERNETES + "pods-ready";
}
