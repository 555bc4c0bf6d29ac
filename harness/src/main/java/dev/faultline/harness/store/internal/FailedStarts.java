package dev.faultline.harness.store.internal;

import dev.faultline.harness.internal.LogText;
import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code failed-starts.json}: the nodes that could not start again after a kill or a power loss. */
public record FailedStarts(List<Failure> nodes) {
    public FailedStarts {
        nodes = List.copyOf(nodes);
    }

    /**
     * @param after the crash, such as {@code F2 (kill n1)}
     * @param how what became of the attempts to start the node
     * @param log the last lines of the node's log
     * @param firstError of the last start; null if it logged none, and in runs of releases up to 0.4
     */
    public record Failure(
            String node,
            String after,
            String how,
            List<String> log,
            @Nullable String firstError) {
        private static final int LINES = 30;

        /**
         * @param earlier the end of the node's log before its last start
         * @param log the end of that log now
         */
        public static Failure of(String node, String after, String how, List<String> earlier, List<String> log) {
            List<String> added = LogText.added(earlier, log);
            List<String> kept = added.isEmpty() ? LogText.lastMessages(log, LINES) : LogText.summary(added, LINES);
            return new Failure(node, after, how, kept, LogText.firstError(added).orElse(null));
        }

        public Failure {
            log = List.copyOf(log);
        }
    }

    /** @throws IllegalArgumentException if the file is damaged, in one line */
    public static FailedStarts read(RunFolder folder) {
        return Files.exists(file(folder)) ? Json.read(file(folder), FailedStarts.class) : new FailedStarts(List.of());
    }

    /** Stores the record unless it is empty. */
    public void write(RunFolder folder) {
        if (!nodes.isEmpty()) {
            Json.write(file(folder), this);
        }
    }

    private static Path file(RunFolder folder) {
        return folder.path().resolve("failed-starts.json");
    }
}
