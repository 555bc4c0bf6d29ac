package dev.faultline.compose.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Compares mounted files and directories. */
final class FileContents {
    private FileContents() {}

    /** What cannot be read counts as different, unless it has the same path. */
    static boolean areEqual(Path one, Path other) {
        if (one.equals(other)) {
            return true;
        }
        try {
            List<Path> files = filesIn(one);
            if (files.isEmpty() || !files.equals(filesIn(other))) {
                return false;
            }
            for (Path file : files) {
                if (Files.mismatch(one.resolve(file), other.resolve(file)) >= 0) {
                    return false;
                }
            }
            return true;
        } catch (IOException | UncheckedIOException unreadable) {
            return false;
        }
    }

    /** Relative to the root, so a single file has the empty path. */
    private static List<Path> filesIn(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .map(root::relativize)
                    .sorted()
                    .toList();
        }
    }
}
