package dev.faultline.harness.time.internal;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/** Measures how busy the processors of this machine are. */
public final class CpuLoadMeter {
    private CpuLoadMeter() {}

    /** The busy share since the previous call in this JVM, from 0 to 1; negative where it is not known. */
    public static double busyShare() {
        return busyShare(ManagementFactory::getOperatingSystemMXBean);
    }

    static double busyShare(Supplier<?> operatingSystem) {
        try {
            return operatingSystem.get() instanceof OperatingSystemMXBean machine ? machine.getCpuLoad() : -1;
        } catch (RuntimeException | InternalError unknownLayout) {
            // The JDK throws if it cannot find its control group among the mounts, as in some nested containers.
            return -1;
        }
    }
}
