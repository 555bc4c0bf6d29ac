package dev.faultline.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class UntestedVersionWarningTest {
    @ParameterizedTest
    @EnumSource
    void the_version_of_our_own_build_is_found_and_supported(UntestedVersionWarning library) {
        assertThat(library.warning(library.version().orElseThrow())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "JUNIT, 5.9.3, JUnit 5.12 to 6.1, junit-bom",
        "JUNIT, 6.10.0, JUnit 5.12 to 6.1, junit-bom",
        "TESTCONTAINERS, 1.19.8, Testcontainers 1.21 to 2.0, testcontainers-bom"
    })
    void another_version_is_named_with_the_remedy(
            UntestedVersionWarning library, String version, String range, String bom) {
        assertThat(library.warning(version).orElseThrow()).contains(version, range, bom);
    }
}
