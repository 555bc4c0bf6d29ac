package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pins what the console prints for a simulated run with each verdict. After a deliberate change of wording, run this test with
 * {@code -Dgolden.update=true} and review the difference in {@code src/test/resources/console}.
 */
class ConsoleWordingTest {
    private static final String RUN =
            "run --provider sim --system single-leader --workload register --nodes 3 --rate 20 --time-limit 20 --seed 1 ";

    @ParameterizedTest
    @CsvSource({
        "valid, 0, --faults partition --objective recovery<10s",
        "invalid, 1, --faults partition --targets leader --option reads=local",
        "verbose, 1, --faults partition --targets leader --option reads=local --verbose",
        "unknown, 2, --faults slow --objective failover<5s"
    })
    void a_run_prints_the_pinned_text(String verdict, int exitCode, String options, @TempDir Path results)
            throws IOException {
        Terminal.Ended ended = Terminal.quiet((RUN + options + " --results " + results).split(" "));
        String printed = ended.out().stream()
                .map(line -> withoutWhatVaries(line, results) + "\n")
                .collect(Collectors.joining());
        Path golden = Path.of("src/test/resources/console", verdict + ".txt");
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(golden, printed);
        }
        assertThat(ended.code()).as(printed).isEqualTo(exitCode);
        assertThat(printed).isEqualTo(Files.readString(golden));
        if (exitCode == 1) {
            assertThat(results.resolve("latest/report.html"))
                    .content()
                    .as("the report, which has what the console leaves out")
                    .containsOnlyOnce("0 of 800 probe datagrams crossed")
                    .containsOnlyOnce(">Latency of successful")
                    .containsOnlyOnce(">Latency of all")
                    .doesNotContainPattern("\\bp\\d+ on n");
        }
    }

    private static String withoutWhatVaries(String line, Path results) {
        return line.replace(results.toString(), "RESULTS")
                .replaceFirst("^Faultline \\S+", "Faultline VERSION")
                .replaceFirst("\\d{4}-\\d\\d-\\d\\dT[^/]+", "TIME")
                .replaceFirst("single-leader \\p{XDigit}{12}", "single-leader VERSION")
                .replaceFirst("^(again: +)\\S+", "$1faultline")
                .replaceFirst("^(  (?:cluster|system|cleaned|checked) .*?) +[\\d.,]+ m?s$", "$1");
    }
}
