package dev.faultline.harness.run.internal.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.StagedClock;
import java.time.Duration;
import java.util.Iterator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpCountsTest {
    private final HttpCounts counts = new HttpCounts();

    /** A digit is the first of a status, "-" is a request without a reply, and "w" is a message of another protocol. */
    private void exchange(int kind) {
        add(kind == 'w' ? "ping" : "GET / HTTP/1.1\r\n");
        add(Character.isDigit(kind) ? "HTTP/1.1 " + (char) kind + "00 \r\n" : "");
    }

    private void add(String text) {
        counts.add(text.getBytes(UTF_8), text.length());
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2, 99, true",
        "50, 24, 30, true",
        "0, 2222222225, 9, true",
        "1, 2, 3, true",
        "0, w, 99, true",
        "0, -, 1, true",
        "0, 5, 99, false",
        "0, 5, 3, false",
        "0, 2225, 20, false",
        "0, -, 9, false"
    })
    void only_requests_that_keep_failing_are_an_outage(int firstErrors, String then, int times, boolean served) {
        exchange('2');
        Iterator<Integer> script =
                ("5".repeat(firstErrors) + then.repeat(times)).chars().iterator();

        assertThat(counts.awaitService(0.1, new StagedClock(), Duration.ofSeconds(10), () -> {
                    if (script.hasNext()) {
                        exchange(script.next());
                    }
                    return false;
                }))
                .isEqualTo(served);
    }
}
