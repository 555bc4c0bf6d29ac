package dev.faultline.harness.system.version;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.support.log.LogLineClassifier;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * How the start of a container has ended: it is ready, it has exited, or its time has run out.
 *
 * @param exitCode empty if it is ready or still runs
 * @param timeout how long it was allowed to take
 * @param log the first error and the last messages of this start; empty if it is ready
 */
public record StartOutcome(
        String container, boolean isReady, OptionalInt exitCode, Duration timeout, List<String> log) {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final int LINES_KEPT = 12;
    private static final Pattern EXCEPTION = Pattern.compile("\\w(Error|Exception): ");

    public StartOutcome {
        log = List.copyOf(log);
    }

    /** Waits for a container that has been started. A job that exits with 0 is ready. */
    public static StartOutcome await(DeployedContainer container, Clock clock, Duration timeout) {
        AtomicBoolean ready = new AtomicBoolean();
        Await.until(clock, timeout, POLL, () -> {
            // The exit is read first, so that a job which ends between the two questions is not taken for failed.
            boolean exited = container.exitCode().isPresent();
            ready.set(container.isReady());
            return ready.get() || exited;
        });
        return ready.get()
                ? new StartOutcome(container.name(), true, OptionalInt.empty(), timeout, List.of())
                : failed(container, timeout);
    }

    /** The outcome for a container that is not ready, for a caller that has done the waiting itself. */
    public static StartOutcome failed(DeployedContainer container, Duration timeout) {
        return new StartOutcome(container.name(), false, container.exitCode(), timeout, logOf(container));
    }

    /** The first error and the last messages of the container's latest start, without secrets. */
    public static List<String> logOf(DeployedContainer container) {
        List<String> lines = container.lastLines();
        List<String> log = new ArrayList<>(LogLineClassifier.summary(lines, LINES_KEPT));
        lastException(lines).filter(line -> !log.contains(line)).ifPresent(line -> log.addAll(0, List.of(line, "...")));
        return log.stream().map(line -> Excerpts.line(line.stripTrailing())).toList();
    }

    /** The last exception, which is usually the innermost cause, or else the last error, or else the last line. */
    public static Optional<String> errorIn(List<String> log) {
        return lastException(log)
                .or(() -> log.stream().filter(LogLineClassifier::isError).reduce((first, last) -> last))
                .or(() -> log.stream().reduce((first, last) -> last))
                .map(String::strip);
    }

    private static Optional<String> lastException(List<String> lines) {
        return lines.stream()
                .filter(line -> LogLineClassifier.isError(line)
                        && EXCEPTION.matcher(line).find())
                .reduce((first, last) -> last);
    }

    /** Such as {@code api-2 exited with 1; its log says: no such column}. */
    public String sentence() {
        if (isReady) {
            return container + " is ready";
        }
        String ending = exitCode.isPresent()
                ? " exited with " + exitCode.getAsInt()
                : " was not ready within " + Excerpts.seconds(timeout);
        return container
                + ending
                + errorIn(log).map(line -> "; its log says: " + line).orElse("");
    }
}
