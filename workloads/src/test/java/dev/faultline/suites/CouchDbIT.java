package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the CouchDB example, whose declared client logs in and writes by revision. Building its image needs micromamba. */
@ExtendWith(Containers.class)
@Tag("slow")
class CouchDbIT {
    private static final Path EXAMPLE = Path.of("src/it/compose/couchdb").toAbsolutePath();

    /** Every session cookie of the user admin begins with this Base64. */
    private static final String COOKIE = "YWRtaW46";

    @TempDir
    Path folder;

    @TempDir
    Path results;

    @BeforeAll
    static void buildImage() throws IOException, InterruptedException {
        Process build = new ProcessBuilder(EXAMPLE.resolve("build-image").toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.waitFor()).as(output).isZero();
    }

    private Harness run(String batch) throws IOException, InterruptedException {
        Files.writeString(folder.resolve(".env"), "BATCH=" + batch);
        return Harness.run(
                results,
                "run",
                "--system=" + Files.copy(EXAMPLE.resolve("compose.yaml"), folder.resolve("compose.yaml")),
                "--workload=register",
                "--op-timeout=5s",
                "--time-limit=12",
                "--rate=50");
    }

    @Test
    void writes_by_revision_are_linearizable_and_no_credential_is_stored() throws IOException, InterruptedException {
        Harness run = run("no");

        assertThat(run.exitCode()).as(run.output()).isZero();
        try (Stream<Path> files = Files.walk(results)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
                        .as("%s", file)
                        .doesNotContain("relax-and-test", COOKIE);
            }
        }
    }

    @Test
    void batched_writes_are_acknowledged_before_they_can_be_read() throws IOException, InterruptedException {
        Harness run = run("ok");

        assertThat(run.exitCode()).as(run.output()).isOne();
        assertThat(run.output()).contains("is not linearizable", "got HTTP 202");
    }
}
