package dev.faultline.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code init} on a project that fits into a row of a table. A case has a name, the services, the other files as
 * {@code NAME >> TEXT ;; NAME >> TEXT} with a tilde for a line break and two underscores for an indentation, and a part
 * of the section on one line.
 */
abstract class SmallProject {
    /** Matches the named tests, which {@code InitCommandTest} checks. */
    static final String TESTS = "  # Each test.*\n  tests:\n(?: {4}.*\n)+";

    @TempDir
    Path folder;

    String section(String services, String files) throws IOException {
        for (String file : (files + " ;; compose.yaml >> services: {" + services + "}").split(";;", -1)) {
            String[] parts = file.split(">>", 2);
            if (parts.length == 2) {
                Path path = folder.resolve("project").resolve(parts[0].strip()).normalize();
                Files.createDirectories(path.getParent());
                Files.writeString(
                        path, parts[1].strip().replaceAll("\\s+~\\s+", "\n").replace("__", "  ") + "\n");
            }
        }
        return Section.addTo(folder.resolve("project/compose.yaml"), "compose.yaml", Map.of())
                        .replaceFirst(TESTS, "")
                        .replaceAll("(?<=\\S)  # Guess: .*", "")
                        .replaceAll("# (?!Guess:|To do:|Fill in).*", "")
                        .replaceAll("\\s+", " ")
                + "END";
    }
}
