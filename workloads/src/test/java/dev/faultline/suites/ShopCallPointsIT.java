package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.docker.DockerSource;
import dev.faultline.harness.run.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The call-point search on a shop with an API, a worker, PostgreSQL, Redis and a payment provider. */
@Tag("slow")
@ExtendWith(Containers.class)
class ShopCallPointsIT {
    private static final String SHOP = "src/test/resources/call-shop/";
    private static final String FILE = SHOP + "compose.yaml";

    @TempDir
    Path results;

    @BeforeAll
    static void buildImage() throws Exception {
        String base = DockerSource.images(List.of("postgres"), new Console(System.out, false))
                .node(Optional.of("postgres"));
        LentHosts.docker(
                "build", "-q", "--network=host", "-t", "faultline/call-shop", "--build-arg", "BASE=" + base, SHOP);
    }

    private String output(String defect, int exitCode, String... words) throws IOException, InterruptedException {
        Harness run = Harness.start(Files.createTempDirectory(results, defect), Map.of("DEFECT", defect), words);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run.output();
    }

    @ParameterizedTest
    @CsvSource({
        "charge-then-record, set, race after api/postgres SELECT orders = empty",
        "pop-then-register, set, reset after worker/redis BRPOP jobs",
        "commit-then-publish, set, kill after api/postgres COMMIT",
        "write-then-invalidate, register, kill after api/postgres INSERT items"
    })
    void the_search_prints_a_test_that_fails_only_with_the_defect(String defect, String workload, String trap)
            throws IOException, InterruptedException {
        assertThat(output(defect, 1, "run", FILE)).contains("{workload: " + workload + ", trap: \"" + trap + '"');

        output(defect, 1, "run", FILE, "--workload", workload, "--trap", trap);
        output("none", 0, "run", FILE, "--workload", workload, "--trap", trap);
    }

    @Test
    void the_sound_shop_passes_with_both_workloads() throws IOException, InterruptedException {
        assertThat(output("none", 0, "run", FILE)).containsSubsequence("add has", "write has");
    }

    @Test
    void the_sound_shop_passes_with_two_replicas_behind_nginx() throws IOException, InterruptedException {
        assertThat(output("none", 0, "run", FILE + "," + SHOP + "replicas.yaml"))
                .contains("nginx/api POST /orders");
    }
}
