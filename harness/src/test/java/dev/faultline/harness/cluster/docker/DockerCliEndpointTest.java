package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("It changes a system property.")
class DockerCliEndpointTest {
    @Test
    void an_unusable_temporary_directory_is_not_mistaken_for_a_missing_command(@TempDir Path folder) {
        Path missing = folder.resolve("missing");
        String before = System.setProperty("java.io.tmpdir", missing.toString());
        try {
            assertThatThrownBy(() -> DockerCliEndpoint.of("false"))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessage("java.io.tmpdir: must be a writable directory with free space, not " + missing);
        } finally {
            System.setProperty("java.io.tmpdir", before);
        }
    }
}
