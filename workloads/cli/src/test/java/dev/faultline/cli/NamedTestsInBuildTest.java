package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What Maven shows of a named test, and how it repeats one. */
@Isolated
class NamedTestsInBuildTest {
    @TempDir
    Path folder;

    private List<DynamicTest> tests() throws IOException {
        Path file = Files.writeString(folder.resolve("faultline.yaml"), """
                x-quick: &quick {system: single-leader, workload: set, nodes: 3, rate: 10, time-limit: 2, seed: 1}
                tests:
                  sound: *quick
                  too-slow: {<<: *quick, objectives: [p50<1us]}
                """);
        return NamedTests.in(file.toString(), folder);
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty("faultline.matrix");
        System.clearProperty("faultline.seed");
    }

    @Test
    void repeats_one_test_with_its_seed() throws IOException {
        System.setProperty("faultline.matrix", "too-slow");
        System.setProperty("faultline.seed", "-5");

        List<DynamicTest> tests = tests();

        assertThat(tests).map(DynamicTest::getDisplayName).containsExactly("too-slow");
        assertThatThrownBy(tests.get(0).getExecutable()::execute)
                .hasMessageContaining("again:  mvn test ")
                .hasMessageContaining("-Dtest=NamedTestsInBuildTest#repeats_one_test_with_its_seed"
                        + " -Dfaultline.matrix=too-slow -Dfaultline.seed=-5\nor:     faultline run ");
    }

    @Test
    void a_name_that_the_file_does_not_have_leaves_no_test_out() throws IOException {
        System.setProperty("faultline.matrix", "nodes=3");

        assertThat(tests()).hasSize(2);
    }

    @Test
    void the_source_of_a_test_is_its_file_so_that_maven_shows_its_name() throws IOException {
        assertThat(tests().get(0).getTestSourceUri())
                .contains(folder.resolve("faultline.yaml").toUri());
    }
}
