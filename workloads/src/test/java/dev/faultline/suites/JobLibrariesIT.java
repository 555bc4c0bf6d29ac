package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traps at the calls of unmodified job libraries. */
@Tag("slow")
@ExtendWith(Containers.class)
class JobLibrariesIT {
    @TempDir
    Path results;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            arq-0.28.0   | survives-every-call | 1 | trap: "reset before api/redis EXEC PSETEX
            celery-5.7.0 | survives-every-call | 1 | trap: "reset after worker/redis BRPOP celery"
            """)
    void a_release_has_its_verdict(String version, String test, int exitCode, String text)
            throws IOException, InterruptedException {
        CurrentReleaseBugsIT.buildImage("workloads/published-bugs/build-image", "jobs", version);

        Harness run =
                Harness.start(results, Map.of("VERSION", version), "run", "published-bugs/jobs/compose.yaml", test);

        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        assertThat(run.output()).contains(text);
    }
}
