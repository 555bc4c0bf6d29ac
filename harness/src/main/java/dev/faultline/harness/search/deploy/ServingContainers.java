package dev.faultline.harness.search.deploy;

import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.support.log.LogLineClassifier;
import dev.faultline.harness.system.version.DeployedContainer;
import dev.faultline.harness.system.version.StackVersion;
import dev.faultline.harness.system.version.StartOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Watches the containers while requests are sent, so that no request waits for one that has exited. */
final class ServingContainers {
    private final DeployedStack stack;
    private final Map<DeployedContainer, List<String>> earlierLines = new HashMap<>();
    private List<DeployedContainer> stopped = List.of();

    /** A changed container has exited by itself. */
    static final class Exit extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient StartOutcome outcome;

        Exit(StartOutcome outcome) {
            super(outcome.sentence());
            this.outcome = outcome;
        }

        StartOutcome outcome() {
            return outcome;
        }
    }

    ServingContainers(DeployedStack stack) {
        this.stack = stack;
    }

    /** Stops these containers, and performs requests. The caller must start them again. */
    void without(List<DeployedContainer> containers, Runnable requests) {
        stopped = containers;
        stack.stop(containers);
        try {
            requests.run();
            requireRunning();
        } finally {
            stopped = List.of();
        }
    }

    /**
     * Starts each unchanged container that has exited, as its restart policy would.
     *
     * @throws Exit if a changed one has
     */
    void requireRunning() {
        for (DeployedContainer container : stack.all()) {
            if (stopped.contains(container) || !DeployedStack.hasExited(container)) {
                continue;
            } else if (stack.changed().contains(container)) {
                throw new Exit(StartOutcome.failed(container, Duration.ZERO));
            }
            container.start();
        }
    }

    /** Makes {@link #logWithError} leave out what has been logged so far. */
    void markLogs() {
        servers().forEach(container -> earlierLines.put(container, container.lastLines()));
    }

    /** What the first changed container of this version that has logged an error has logged since the mark; empty if none has. */
    List<String> logWithError(StackVersion version) {
        return servers()
                .filter(container -> container.version() == version)
                .map(container -> {
                    List<String> earlier = earlierLines.getOrDefault(container, List.of());
                    return lastErrors(LogLineClassifier.added(earlier, container.lastLines()));
                })
                .filter(lines -> !lines.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<String> lastErrors(List<String> lines) {
        List<String> errors = lines.stream().filter(LogLineClassifier::isError).toList();
        return LogLineClassifier.lastMessages(errors, Excerpts.LOG_LINES).stream()
                .map(Excerpts::line)
                .toList();
    }

    private Stream<DeployedContainer> servers() {
        return stack.tiers().stream()
                .filter(tier -> !tier.isJob())
                .flatMap(tier -> tier.changed().stream())
                .filter(DeployedContainer::exists);
    }
}
