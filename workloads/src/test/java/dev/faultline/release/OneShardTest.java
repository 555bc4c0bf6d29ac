package dev.faultline.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.architecture.Manual;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that runs one shard in CI. A stand-in for the launcher exits with 124, as {@code timeout} does at the deadline. */
class OneShardTest {
    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        600 | exit 0                             | 0 | false
        600 | exit 1                             | 1 | false
        600 | exit 124                           | 0 | true
        600 | echo 'a row <<< FAILURE'; exit 124 | 1 | true
        100 | exit 1                             | 0 | true
        """)
    void a_failure_counts_even_if_the_time_runs_out(String seconds, String launcher, int code, boolean warns)
            throws Exception {
        Path ci = Files.createDirectory(top.resolve(".ci"));
        Files.copy(Manual.TOP.resolve(".ci/one-shard"), ci.resolve("one-shard"));
        Files.writeString(ci.resolve("shards.txt"), "1 OnlyIT\n");
        Files.setPosixFilePermissions(
                Files.writeString(top.resolve("faultline"), "#!/bin/sh\n" + launcher + "\n"),
                PosixFilePermissions.fromString("rwx------"));

        String output = Finished.of(top, Map.of("GITHUB_ACTIONS", "true"), List.of("bash", ".ci/one-shard", seconds))
                .exitsWith(code);

        assertThat(output.contains("::warning::SKIPPED")).as(output).isEqualTo(warns);
    }
}
