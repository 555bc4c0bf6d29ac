package dev.faultline.harness.run.judge;

import dev.faultline.checkers.sanity.LogPatterns;
import dev.faultline.checkers.verdict.Finding;
import dev.faultline.harness.store.FaultsRecord;
import dev.faultline.harness.store.RunFolder;
import dev.faultline.harness.store.TestRecord;
import dev.faultline.harness.system.NodeLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Searches the nodes' logs for fatal messages. */
public final class LogCheck {
    private LogCheck() {}

    /** The patterns for crashes, without the lines that the run's faults are expected to cause. */
    public static LogPatterns patterns(FaultsRecord faults) {
        LogPatterns patterns = LogPatterns.DEFAULT;
        for (FaultsRecord.Window window : faults.faults()) {
            for (String expected : window.traits().expectedLogLines()) {
                patterns = patterns.ignore(expected);
            }
        }
        return patterns;
    }

    public static Finding judge(RunFolder folder, LogPatterns patterns) {
        Map<String, List<String>> logs = new TreeMap<>();
        try {
            for (Path file : files(folder.logs())) {
                // Any byte is a character here: a log may hold what is no text.
                logs.put(
                        folder.logs().relativize(file).toString(),
                        Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the logs in " + folder.logs() + ": " + e.getMessage(), e);
        }
        return patterns.find(logs);
    }

    /** The nodes of which a log is not there or holds nothing, in a sentence: silence of a log that nobody has is no good news. */
    public static Optional<String> missing(RunFolder folder, TestRecord test, List<String> logs) {
        List<String> without = test.nodes().stream()
                .filter(node -> logs.stream()
                        .anyMatch(log -> folder.logs(node)
                                        .resolve(NodeLogs.fileName(test.topology(), node, log))
                                        .toFile()
                                        .length()
                                == 0))
                .toList();
        return without.isEmpty()
                ? Optional.empty()
                : Optional.of("no log, or an empty one, was collected from " + String.join(" ", without));
    }

    private static List<Path> files(Path logs) throws IOException {
        if (!Files.isDirectory(logs)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(logs)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
