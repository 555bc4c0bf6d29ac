package dev.faultline.harness.metrics.sampling;

import dev.faultline.harness.store.JsonLines;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.internal.CpuWait;
import dev.faultline.harness.time.Clock;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Records how long Faultline's clients wait for a processor. Linux counts that time for each thread. Everywhere, a timer
 * that fires late shows that the whole JVM stood still, as in a garbage collection or under a CPU quota.
 */
public final class CpuWaits implements AutoCloseable {
    public static final Duration PACE = Duration.ofMillis(100);
    private static final long SAMPLE_NANOS = 1_000_000_000L;
    private static final long RECORDED_NANOS_MIN = 20_000_000L;

    /** An open loop has hundreds of clients, and some of them are enough. */
    private static final int THREADS_MAX = 32;

    private static final String CLIENT_THREAD = "process ";

    private final Path tasks;
    private final Clock clock;
    private final long origin;
    private final JsonLines file;
    private final Set<Path> others = new HashSet<>();
    private Map<Path, Long> waited = new HashMap<>();
    private long lastTick;
    private long lastSample;
    private long late;

    /**
     * @param tasks the kernel's directory of this JVM's threads
     * @param origin the clock's reading at the history's time zero
     */
    CpuWaits(Path tasks, RunFolder folder, Clock clock, long origin) {
        this.tasks = tasks;
        this.clock = clock;
        this.origin = origin;
        this.file = new JsonLines(CpuWait.in(folder));
        lastTick = clock.nanos();
        lastSample = lastTick;
        longestWaitOfAClient();
    }

    /** For the threads of this JVM. */
    public CpuWaits(RunFolder folder, Clock clock, long origin) {
        this(Path.of("/proc/self/task"), folder, clock, origin);
    }

    /** Must be called at the {@link #PACE}, on a thread of its own. */
    public void tick() {
        long now = clock.nanos();
        late += Math.max(0, now - lastTick - PACE.toNanos());
        lastTick = now;
        if (now - lastSample >= SAMPLE_NANOS) {
            long nanos = Math.min(now - lastSample, Math.max(late, longestWaitOfAClient()));
            if (nanos >= RECORDED_NANOS_MIN) {
                file.append(List.of(new CpuWait(now - origin, nanos)));
            }
            late = 0;
            lastSample = now;
        }
    }

    /** Since the previous call; 0 where the kernel does not say. */
    private long longestWaitOfAClient() {
        Map<Path, Long> now = new HashMap<>();
        long longest = 0;
        File[] threads = Objects.requireNonNullElse(tasks.toFile().listFiles(), new File[0]);
        for (int i = 0; i < threads.length && now.size() < THREADS_MAX; i++) {
            Path thread = threads[i].toPath();
            OptionalLong total = others.contains(thread) ? OptionalLong.empty() : totalWait(thread);
            if (total.isPresent()) {
                now.put(thread, total.getAsLong());
                longest = Math.max(longest, total.getAsLong() - before(thread, total.getAsLong()));
            }
        }
        waited = now;
        return longest;
    }

    /** A thread that was not seen before is new, unless there were too many to see all. */
    private long before(Path thread, long total) {
        return waited.getOrDefault(thread, waited.size() < THREADS_MAX ? 0 : total);
    }

    /** The second field of {@code schedstat} is the time that a thread has spent in the run queue, in nanoseconds. */
    private OptionalLong totalWait(Path thread) {
        try {
            if (!waited.containsKey(thread)
                    && !Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1)
                            .startsWith(CLIENT_THREAD)) {
                others.add(thread);
                return OptionalLong.empty();
            }
            return OptionalLong.of(
                    Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ")[1]));
        } catch (IOException e) {
            return OptionalLong.empty(); // The thread has ended, or the kernel keeps no such statistics.
        }
    }

    @Override
    public void close() {
        file.close();
    }
}
