package dev.faultline.clients.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Handles programs whose startup may exceed the operation timeout. A program whose first operation times out is kept,
 * because a new one would be just as slow. The next client waits for that first response before it sends anything. Once
 * any program has started within the timeout, startup no longer explains such a silence, and the program is stopped as
 * usual.
 */
final class SlowStartHandler {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final Duration toStart;
    private final Map<List<Object>, ClientProgram> starting = new ConcurrentHashMap<>();

    /** The shortest timeout within which a program has started and answered. */
    private final AtomicLong quickestNanos = new AtomicLong(Long.MAX_VALUE);

    SlowStartHandler() {
        this(START_TIMEOUT);
    }

    /**
     * @param toStart how long to keep a program that has never responded
     */
    SlowStartHandler(Duration toStart) {
        this.toStart = toStart;
    }

    /**
     * Returns the source of one client's programs.
     *
     * @param log the log file, which a client shares with its successors
     * @param timeout the operation timeout
     */
    CommandClient.Programs of(ProcessBuilder builder, Path log, Duration timeout) {
        List<Object> client = List.of(log, builder.command());
        return new CommandClient.Programs() {
            @Override
            public ClientProgram start() throws IOException {
                endOthers(log);
                ClientProgram late = starting.remove(client);
                if (late == null) {
                    return ClientProgram.start(builder, log);
                }
                try {
                    late.answer(timeout);
                    return late;
                } catch (IOException e) {
                    boolean starting = late.owesFirstReply();
                    end(late);
                    throw starting ? new IOException("the client's program is still starting", e) : e;
                } catch (InterruptedException e) {
                    end(late);
                    Thread.currentThread().interrupt();
                    throw new IOException("the client's program is still starting", e);
                }
            }

            @Override
            public void cameUp() {
                quickestNanos.accumulateAndGet(timeout.toNanos(), Math::min);
            }

            @Override
            public void end(ClientProgram program) {
                if (program.owesFirstReply() && quickestNanos.get() > timeout.toNanos()) {
                    keep(client, program);
                } else {
                    program.close();
                }
            }
        };
    }

    /** Stops the programs kept for other runs, whose operations must not reach this run's system. */
    private void endOthers(Path log) {
        starting.forEach((client, program) -> {
            boolean ours = client.get(0) instanceof Path other && Objects.equals(other.getParent(), log.getParent());
            if (!ours && starting.remove(client, program)) {
                program.close();
            }
        });
    }

    private void keep(List<Object> client, ClientProgram program) {
        starting.put(client, program);
        CompletableFuture.delayedExecutor(toStart.toNanos(), TimeUnit.NANOSECONDS)
                .execute(() -> {
                    if (starting.remove(client, program)) {
                        program.close();
                    }
                });
    }
}
