package dev.faultline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the launcher's {@code verify} divides the integration tests between the two engines. */
class CurrentEngineOptionTest {
    private static final String REGULAR = "--only-suites --current-engine";

    private Checkout checkout;

    @BeforeEach
    void machineWithOldDocker(@TempDir Path folder) throws IOException {
        checkout = Checkout.onMacOs(folder);
        checkout.script("docker", "echo 20.10.24 1");
        engineScript("shift; [ \"$1\" != true ] || exit 0; printf 'current ' >>'%s/steps'; exec \"$@\""
                .formatted(checkout.top()));
        Files.createDirectories(checkout.top().resolve("workloads/target/failsafe-reports"));
        Files.writeString(checkout.top().resolve("report"), "Tests run: 1");
    }

    @ParameterizedTest
    @CsvSource({REGULAR + ", ''", "--release, release&"})
    void each_test_runs_on_exactly_one_engine(String options, String set) throws Exception {
        verify(options, 0);

        assertThat(checkout.steps()).anyMatch(step -> step.startsWith("current provision --"));
        assertThat(suites())
                .satisfiesExactly(
                        step -> assertThat(step).startsWith("current mvn ").contains(" -Dgroups=" + set + "!cgroups "),
                        step -> assertThat(step).startsWith("mvn ").contains(" -Dgroups=" + set + "cgroups "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Dgroups=!cgroups", "-Dgroups=cgroups"})
    void a_failure_on_either_engine_fails_the_command(String step) throws Exception {
        Files.writeString(checkout.top().resolve("failing"), step);

        assertThat(verify(REGULAR, 1)).contains("verify FAILED");
    }

    @ParameterizedTest
    @CsvSource({"20.10.24 1, true", "26.1.5 2, true", "28.0.4 1, true", "28.0.4 2, false", "30.1.0 2, false"})
    void without_a_second_engine_all_tests_use_the_machines_and_an_old_one_gets_a_warning(String engine, boolean warns)
            throws Exception {
        checkout.script("docker", "echo " + engine);
        engineScript("exit 1");

        assertThat(verify(REGULAR, 0).contains("NOT TESTED ON A CURRENT DOCKER"))
                .isEqualTo(warns);
        assertThat(suites()).singleElement().asString().startsWith("mvn ").doesNotContain("-Dgroups");
    }

    private void engineScript(String text) throws IOException {
        Checkout.script(checkout.top().resolve(".ci/current-engine"), text);
    }

    private List<String> suites() throws IOException {
        return checkout.steps().stream()
                .filter(step -> step.contains("-ntp verify "))
                .toList();
    }

    private String verify(String options, int exitCode) throws Exception {
        Process launcher = checkout.start(checkout.top().resolve("faultline"), ("verify " + options).split(" "));
        String output = new String(launcher.getInputStream().readAllBytes(), UTF_8);
        assertThat(launcher.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
