package dev.faultline.harness.report.stored;

import dev.faultline.checkers.history.History;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the end of a history that is still growing, so that following a run of many hours stays cheap. */
final class HistoryTailReader {
    private static final long STEP_BYTES = 4 << 20;
    private static final Pattern CLIENT_EVENT = Pattern.compile("\\{:index \\d+, :type :(\\w+).*?, :process (\\d+)");

    private HistoryTailReader() {}

    /** The start moves in large steps, so that operations keep their numbers from one reading to the next. */
    static long start(Path file) throws IOException {
        return Math.max(0, Files.size(file) / STEP_BYTES - 1) * STEP_BYTES;
    }

    /** Leaves out incomplete lines, and the completions of operations that began before the start. */
    static History read(Path file, long start) throws IOException {
        String tail;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(start);
            tail = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        StringBuilder kept = new StringBuilder();
        Set<String> processes = new HashSet<>();
        tail.substring(0, tail.lastIndexOf('\n') + 1).lines().forEach(line -> {
            Matcher event = CLIENT_EVENT.matcher(line);
            if (event.lookingAt() && (event.group(1).equals("invoke") || processes.contains(event.group(2)))) {
                processes.add(event.group(2));
                kept.append(line).append('\n');
            }
        });
        byte[] bytes = kept.toString().getBytes(StandardCharsets.UTF_8);
        return bytes.length == 0
                ? History.of(List.of())
                : History.read(new ByteArrayInputStream(bytes), file.toString(), bytes.length, Set.of());
    }
}
