package dev.faultline.harness.time.internal;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Measures how busy the processors of this machine are. */
public final class CpuLoadMeter {
    private static final CpuLoadMeter MACHINE =
            new CpuLoadMeter(ManagementFactory::getOperatingSystemMXBean, Path.of("/proc/stat"));

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    /** The later columns of {@code /proc/stat} repeat time that these include. */
    private static final int COLUMNS = 8;

    private final Supplier<?> operatingSystem;
    private final Path kernelCounters;
    private long lastBusy;
    private long lastTotal;

    CpuLoadMeter(Supplier<?> operatingSystem, Path kernelCounters) {
        this.operatingSystem = operatingSystem;
        this.kernelCounters = kernelCounters;
    }

    /** The busy share since the previous call in this JVM, from 0 to 1; negative where it is not known. */
    public static double busyShare() {
        return MACHINE.measure();
    }

    double measure() {
        try {
            return operatingSystem.get() instanceof OperatingSystemMXBean machine ? machine.getCpuLoad() : -1;
        } catch (RuntimeException | InternalError unknownLayout) {
            // The JDK throws if it cannot find its control group among the mounts, as in some nested containers.
            return readKernelCounters();
        }
    }

    private synchronized double readKernelCounters() {
        try {
            long[] ticks = Stream.of(Files.readAllLines(kernelCounters).get(0).split(" +"))
                    .skip(1)
                    .limit(COLUMNS)
                    .mapToLong(Long::parseLong)
                    .toArray();
            long total = LongStream.of(ticks).sum();
            long busy = total - ticks[IDLE] - ticks[IO_WAIT];
            double share = total > lastTotal ? (double) (busy - lastBusy) / (double) (total - lastTotal) : -1;
            lastBusy = busy;
            lastTotal = total;
            return share;
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException unreadable) {
            return -1;
        }
    }
}
