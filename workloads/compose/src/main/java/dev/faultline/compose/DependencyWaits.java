package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.GuestCheck;
import dev.faultline.harness.cluster.docker.Guests;
import dev.faultline.harness.image.Check;
import dev.faultline.harness.support.StartException;
import dev.faultline.harness.support.StartFailure;
import dev.faultline.harness.support.log.LogLineClassifier;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.Shutdown;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** Awaits the conditions of {@code depends_on}. A wait fails when its time is over, and at once when the container has exited. */
final class DependencyWaits {
    private static final Duration TIMEOUT_MIN = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Optional<Duration> startsWithin;
    private final Check.Probe probe;
    private final Clock clock = Clock.system();

    /**
     * @param startsWithin the user's limit for each wait
     * @param probe checks whether a node is ready
     */
    DependencyWaits(Optional<Duration> startsWithin, Check.Probe probe) {
        this.startsWithin = startsWithin;
        this.probe = probe;
    }

    /** @param waiter such as {@code app waits for db} */
    void awaitHealth(String waiter, Node node, Guests guests) {
        await(waiter + ", which is not healthy on " + node, () -> guests.check(node), () -> {
            if (guests.ended(node)) {
                throw withLog(waiter + ", which has exited on " + node, log(node, guests));
            }
            try {
                return probe.failure(node);
            } catch (Exception e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        });
    }

    void awaitHealth(String waiter, AuxiliaryContainer container, Guests guests) {
        await(waiter + ", which is not healthy", () -> guests.check(container), () -> {
            OptionalInt exit = guests.exit(container);
            if (exit.isPresent()) {
                throw exited(container, exit.getAsInt(), guests);
            }
            return guests.checkFailure(container);
        });
    }

    void awaitSuccess(AuxiliaryContainer container, Guests guests) {
        await(container.name() + " has not completed", Optional::empty, () -> {
            OptionalInt exit = guests.exit(container);
            if (exit.orElse(0) != 0) {
                throw exited(container, exit.getAsInt(), guests);
            }
            return exit.isPresent() ? Optional.empty() : Optional.of("it is still running");
        });
    }

    /**
     * @param check supplies the health check at each poll, because a node's check is unknown until its container exists
     */
    private void await(String otherwise, Supplier<Optional<GuestCheck>> check, Supplier<Optional<String>> obstacle) {
        long began = clock.nanos();
        for (Optional<String> why = obstacle.get(); why.isPresent(); why = obstacle.get()) {
            if (Shutdown.hasBegun() || Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException(otherwise + ", and the run was stopped");
            }
            Duration limit = startsWithin
                    .or(() -> check.get().map(GuestCheck::startsWithin).filter(time -> time.compareTo(TIMEOUT_MIN) > 0))
                    .orElse(TIMEOUT_MIN);
            if (clock.nanos() - began >= limit.toNanos()) {
                throw new IllegalStateException(otherwise + " after " + Excerpts.seconds(limit) + " ("
                        + ComposeFile.SECTION + ".starts-within sets this limit): " + why.get());
            }
            clock.pause(POLL.toNanos());
        }
    }

    private static IllegalStateException exited(AuxiliaryContainer container, int exit, Guests guests) {
        return withLog(container.name() + " exited with code " + exit, guests.lastLines(container));
    }

    private static List<String> log(Node node, Guests guests) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        try {
            guests.copyLog(node, LogLineClassifier.LINES_SEARCHED, log);
        } catch (IOException e) {
            return List.of("its log cannot be read: " + e.getMessage());
        }
        return LogLineClassifier.summary(
                log.toString(StandardCharsets.UTF_8).lines().toList(), Excerpts.LOG_LINES);
    }

    private static StartException withLog(String reason, List<String> lines) {
        StartFailure failure = StartFailure.of(reason);
        return new StartException(
                lines.isEmpty()
                        ? failure.before(" and printed nothing")
                        : failure.quoting("; its last log lines:", Excerpts.indented(lines)),
                null);
    }
}
