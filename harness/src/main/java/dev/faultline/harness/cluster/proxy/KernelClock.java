package dev.faultline.harness.cluster.proxy;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.net.Delay;
import dev.faultline.harness.net.NetworkException;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * The clock of nodes that run on a kernel of their own, as in the virtual machine of Docker Desktop: this machine's, moved by as much
 * as theirs is ahead. It is looked at once, before any fault; two quartzes drift apart by some milliseconds in a minute at worst.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 */
public final class KernelClock implements Clock {
    private static final int EXCHANGES = 15;

    /** Clocks of two kernels differ by the time between two boots, those of one kernel by what a busy machine makes of a measurement. */
    private static final Duration SAME_KERNEL = Duration.ofMillis(50);

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Clock machine;
    private volatile long aheadNanos;

    /** This machine's clock, until it is {@link #compare compared}. */
    public KernelClock(Clock machine) {
        this.machine = machine;
    }

    /** Whether the node runs on this machine's kernel. A node of a remote engine does not, even if its address is reachable. */
    public static boolean isShared(Node node) {
        return isOwn(node.shell().exec("cat", BOOT_ID.toString()).out());
    }

    static boolean isOwn(String bootId) {
        try {
            return Files.readString(BOOT_ID).strip().equals(bootId.strip());
        } catch (IOException notLinux) {
            return false;
        }
    }

    /**
     * Asks the node's probe, through a proxy that delays nothing yet: an exchange whose two ways take equally long tells by how much the
     * clocks differ.
     *
     * @throws NetworkException when the probe does not answer
     */
    public void compare(Node node) {
        try {
            Delay seen =
                    new DelayExchange(machine).measure(node.fromHere(ProxyPlan.PROBE_PORT), EXCHANGES, Probe.PATIENCE);
            Duration ahead = seen.there().minus(seen.back()).dividedBy(2);
            aheadNanos = ahead.abs().compareTo(SAME_KERNEL) < 0 ? 0 : ahead.toNanos();
        } catch (IOException e) {
            throw new NetworkException(node + ": its probe does not report the time: " + e.getMessage(), e);
        }
    }

    /** By how much the nodes' clock is ahead of this machine's; zero on one kernel. */
    public Duration ahead() {
        return Duration.ofNanos(aheadNanos);
    }

    @Override
    public long nanos() {
        return machine.nanos() + aheadNanos;
    }

    @Override
    public Instant wall() {
        return machine.wall();
    }

    @Override
    public void pause(long nanos) {
        machine.pause(nanos);
    }
}
