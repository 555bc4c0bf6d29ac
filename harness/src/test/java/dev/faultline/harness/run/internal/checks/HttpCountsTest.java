package dev.faultline.harness.run.internal.checks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.fault.StagedClock;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicInteger;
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
        "0, 2, 1, true",
        "50, 24, 1, true",
        "0, 2222222225, 1, true",
        "3, 2, 17, true",
        "2, 2, 80, true",
        "0, w, 1, true",
        "0, -, 150, true",
        "0, 5, 1, false",
        "0, 5, 80, false",
        "0, 2225, 1, false",
        "20, 2222222222222222222255555555, 1, false",
        "0, -, 9, false"
    })
    void only_requests_that_keep_failing_are_an_outage(
            int firstErrors, String then, int pollsPerRequest, boolean served) {
        exchange('2');
        Iterator<Integer> script =
                ("5".repeat(firstErrors) + then.repeat(1000)).chars().iterator();
        AtomicInteger polls = new AtomicInteger();

        assertThat(counts.awaitService(0.1, new StagedClock(), Duration.ofSeconds(10), () -> {
                    if (polls.incrementAndGet() % pollsPerRequest == 0) {
                        exchange(script.next());
                    }
                    return false;
                }))
                .isEqualTo(served);
    }
}
