package dev.faultline.harness.store.internal;

import dev.faultline.harness.store.Json;
import dev.faultline.harness.store.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code failed-starts.json}: the nodes that could not start again after a kill or a power loss. */
public record FailedStarts(List<Failure> nodes) {
    public FailedStarts {
        nodes = List.copyOf(nodes);
    }

    /**
     * @param after the crash, such as {@code F2 (kill n1)}
     * @param how what became of the attempts to start the node
     * @param log the last lines of the node's log
     */
    public record Failure(String node, String after, String how, List<String> log) {
        /** How many lines of a log are kept. */
        public static final int LINES = 30;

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
