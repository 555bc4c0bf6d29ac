package dev.faultline.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What can be said of the archive without building it. {@code ArchiveIT} builds and uses it. */
class ArchiveTest {
    @TempDir
    Path folder;

    private static Predicate<Path> listedAs(String element) {
        return Pattern.compile("<" + element + ">(.+?)</")
                .matcher(Manual.text(Path.of("workloads/src/dist/archive.xml")))
                .results()
                // To Maven, "**/" also stands for no directory.
                .map(pattern -> "glob:" + pattern.group(1).replace("**/", "{**/,}"))
                .<Predicate<Path>>map(glob -> FileSystems.getDefault().getPathMatcher(glob)::matches)
                .reduce(Predicate::or)
                .orElseThrow();
    }

    @Test
    void the_archive_holds_the_manual_and_every_file_that_its_commands_name() throws IOException {
        Predicate<Path> packed = listedAs("include").and(listedAs("exclude").negate());

        assertThat(Needed.files())
                .contains(Path.of("docs/examples/redis/durable.yaml"), Path.of("workloads/published-bugs/build-image"))
                .filteredOn(file -> !Files.exists(Manual.TOP.resolve(file)) || !packed.test(file))
                .as("files that do not exist or that workloads/src/dist/archive.xml leaves out")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        v7.1.0 | VERSION: must be like 0.4.0 or 0.4.0-rc1, not "v7.1.0"
        7.2.0  | CHANGELOG.md: the first section must be "## 7.2", not "## 7.1"
        7.1.0  | a release names its commit, so commit or remove your changes first
        7.1.0-rc1 --key a | --key: Maven Central also requires --url and --developer
        7.1.0-rc1 --key   | --key: must be the ID of a GnuPG key
        7.1.0-rc1 --url https://me:secret@example.org | --url: must be an https:// address without a login or a query
        7.1.0-rc1 --developer "<a>" | --developer: must be "NAME" or "NAME <EMAIL>"
        7.1.0-rc1 --sign  | --sign: no such option (--url, --developer, --key)
        """)
    void a_release_with_a_misleading_version_or_a_bad_option_is_refused(String arguments, String message)
            throws Exception {
        Path script = Files.createDirectory(folder.resolve(".ci")).resolve("release");
        Files.copy(Manual.TOP.resolve(".ci/release"), script, StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(folder.resolve("CHANGELOG.md"), "# Changelog\n\n## 7.1\n\n## 7.0\n");
        Finished.of(folder, Map.of(), List.of("git", "init")).exitsWith(0);

        assertThat(Finished.of(folder, Map.of(), List.of("bash", "-c", ".ci/release " + arguments))
                        .exitsWith(254))
                .isEqualTo("release: " + message + "\n");
    }

    @Test
    void a_checkout_for_windows_keeps_the_line_endings_of_scripts() throws Exception {
        Files.copy(Manual.TOP.resolve(".gitattributes"), folder.resolve(".gitattributes"));
        Path script = Files.writeString(folder.resolve("script"), "#!/bin/sh\n");

        Finished.of(
                        folder,
                        Map.of(),
                        List.of(
                                "sh",
                                "-c",
                                "git init && git add . && rm script && git -c core.autocrlf=true checkout script"))
                .exitsWith(0);

        assertThat(script).content().isEqualTo("#!/bin/sh\n");
    }
}
