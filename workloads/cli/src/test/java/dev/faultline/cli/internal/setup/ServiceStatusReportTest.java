package dev.faultline.cli.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceStatusReportTest {
    @ParameterizedTest
    @CsvSource({"HTTP 202 accepted, add ok: 202 to", "HTTP 502 after HTTP 202, the path", "timeout, port or tls"})
    void the_remedy_fits_the_error_of_the_client(String error, String remedy) {
        assertThat(ServiceStatusReport.remedy(error)).contains(remedy);
    }
}
