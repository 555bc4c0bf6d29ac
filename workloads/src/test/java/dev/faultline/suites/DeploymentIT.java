package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The deployment of the second version of the guide's shop, which converts its prices to cents. */
@ExtendWith(Containers.class)
@Tag("slow")
class DeploymentIT {
    private static final String FILE = "../docs/examples/shop/compose.yaml";

    @TempDir
    Path results;

    private String output(int exitCode, String... words) throws IOException, InterruptedException {
        Harness run =
                Harness.start(Files.createTempDirectory(results, "run"), Map.of("BASE", Containers.baseImage()), words);
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run.output();
    }

    @Test
    void the_migration_in_one_transaction_passes_both_tests() throws IOException, InterruptedException {
        assertThat(output(0, "run", FILE, "survives-deploy", "survives-migration"))
                .containsSubsequence("survives-deploy", "VALID  ", "survives-migration", "VALID  ");
    }

    @Test
    void the_demo_finds_the_prices_that_are_converted_twice_and_prints_the_test_of_the_shop()
            throws IOException, InterruptedException {
        String trap = "kill after api/postgres UPDATE items during upgrade";

        assertThat(output(0, "demo", "migration", "--seed", "1"))
                .contains("migration: wrong data", "2500", trap)
                .containsPattern("(?m)^env BASE=\\S+ DEFECT=none ./faultline run .*compose.yaml'? survives-migration$");
        assertThat(Path.of(FILE)).content().contains("trap: " + trap);
    }

    @Test
    void the_printed_trap_shows_the_symptom_without_a_search() throws IOException, InterruptedException {
        assertThat(output(0, "run", FILE, "detects-repeated-migration")).contains("INVALID  ", "2500");
    }
}
