package dev.faultline.harness.hosts;

import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.time.Clock;
import java.time.Duration;

/** Measures the offset of a host's monotonic clock from this machine's. Each clock counts from its own boot. */
final class HostClockOffset {
    /** The number of samples. The sample with the shortest round trip is the most accurate. */
    private static final int SAMPLES = 9;

    /** A smaller offset means that both clocks belong to the same kernel. */
    private static final Duration SAME_KERNEL = Duration.ofMillis(50);

    private HostClockOffset() {}

    /** One measurement before the faults is enough: hardware clocks drift by at most a few milliseconds per minute. */
    static long aheadNanos(Shell shell, Clock clock) {
        long ahead = 0;
        long quickest = Long.MAX_VALUE;
        for (int i = 0; i < SAMPLES; i++) {
            long start = clock.nanos();
            String remote =
                    shell.exec(HostTools.FOLDER + "/bin/faultline-probe", "now").orThrow();
            long took = clock.nanos() - start;
            if (took < quickest) {
                quickest = took;
                ahead = Long.parseLong(remote.split("\t")[0]) - start - took / 2;
            }
        }
        return Math.abs(ahead) < SAME_KERNEL.toNanos() ? 0 : ahead;
    }
}
