package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.SourceFiles;
import dev.faultline.compose.section.DeclaredTest;
import dev.faultline.compose.section.StatedGuarantees;
import dev.faultline.compose.yaml.Setting;
import dev.faultline.harness.support.files.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds a Compose file, and reads single parts of it without describing its system. */
public final class ComposeFileQueries {
    private ComposeFileQueries() {}

    /** The file that Docker Compose would read in this directory. */
    public static Optional<Path> fileIn(Path directory) {
        return SourceFiles.DEFAULT_NAMES.stream()
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** The guarantees that a file states for the {@code hunt} command. Call {@link ComposeSystem#read} first: it validates the file. */
    public static StatedGuarantees guarantees(Path path, String word, Map<String, String> environment) {
        ComposeFile file = ComposeFile.read(SourceFiles.of(path, word, environment), environment);
        return StatedGuarantees.of(file.top().need(ComposeFile.SECTION));
    }

    /**
     * The named tests of a Compose file or of {@code faultline.yaml}, each with its system. A file that does not mention tests is not
     * parsed, so its mistakes cannot stop a test of another system.
     */
    public static List<DeclaredTest> tests(Path path, Map<String, String> environment) throws IOException {
        SourceFiles sources = SourceFiles.of(path, path.toString(), environment);
        StringBuilder text = new StringBuilder();
        for (Path file : sources.paths()) {
            text.append(Files.isRegularFile(file) ? TextFiles.decodeLeniently(Files.readAllBytes(file)) : "");
        }
        // Zero bytes must not hide the tests of a file that the parser will refuse for its encoding.
        if (!Pattern.compile("\\btests\\W?\\s*:")
                .matcher(text.toString().replace("\0", ""))
                .find()) {
            return List.of();
        }
        Setting top = ComposeFile.unchecked(sources, environment);
        Setting section = top.get(ComposeFile.SECTION).orElse(top);
        List<DeclaredTest> tests = DeclaredTest.allIn(section);
        if (tests.isEmpty()) {
            DeclaredTest.rejectMisplaced(top, ComposeFile.SECTION);
        }
        if (top.get("services").isPresent()) {
            return tests.stream()
                    .map(test -> test.withDefault("--system", path))
                    .toList();
        }
        if (section.get("client").or(() -> section.get(DeclaredChecks.LOAD)).isPresent()) {
            return tests.stream()
                    .map(test -> test.withDefault("--system", sources.folder()).withDefault("--settings", path))
                    .toList();
        }
        section.allow(List.of(DeclaredTest.KEY));
        tests.forEach(test -> test.at().need("system"));
        return tests;
    }

    /** Whether the file has an {@code x-faultline} section, valid or not, with more than grants. */
    public static boolean hasSection(Path path, String word, Map<String, String> environment) {
        ComposeFile file = ComposeFile.read(SourceFiles.of(path, word, environment), environment);
        return file.top()
                .get(ComposeFile.SECTION)
                .filter(section -> !Section.hasOnlyGrants(section))
                .isPresent();
    }

    /** The names of the file's containers in its order, such as {@code app} and, for a second replica, {@code app-2}. */
    public static List<String> containers(Path path, String word, Map<String, String> environment) {
        return ComposeFile.read(SourceFiles.of(path, word, environment), environment).services().values().stream()
                .flatMap(service -> IntStream.rangeClosed(1, service.replicas())
                        .mapToObj(n -> ServicePlacement.container(service, n)))
                .toList();
    }
}
