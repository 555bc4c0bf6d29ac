package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.report.stored.CitedRequest;
import dev.faultline.harness.report.stored.RunReader;
import dev.faultline.harness.secret.Placeholders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A container's output reaches the run's files unchanged, and the report shows the lines that explain a failure. */
@Tag("slow")
@ExtendWith(Containers.class)
class ContainerLogsIT {
    private static final Path ORDERS = Path.of("src/test/resources/orders").toAbsolutePath();
    private static final String PASSWORD = "0rders-pa55word";

    @TempDir
    Path folder;

    private Harness invalidRun(String script, String options) throws Exception {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
                name: orders
                services:
                  api:
                    image: %s
                    environment: {DB_PASSWORD: %s}
                    volumes: ["%s:/orders:ro"]
                    entrypoint: [sh, -c]
                    command:
                      - |
                %s        exec perl /orders/server.pl
                x-faultline:
                  port: 8080
                  client:
                    headers: {X-Request-Id: "{id}"}
                    set: {add: "POST /orders/{value}", read: GET /orders}
                """.formatted(
                        TutorialIT.baseImage(), PASSWORD, ORDERS, script.indent(8)));
        String command =
                "run --workload set --concurrency 4 --seed 1 --recovery-time 10s --system " + file + " " + options;
        Harness run = Harness.run(Files.createDirectory(folder.resolve("results")), command.split(" ", -1));
        assertThat(run.exitCode()).as(run.output()).isEqualTo(1);
        return run;
    }

    private static String section(Harness run, String id) throws Exception {
        String html = Files.readString(run.folder().report());
        int start = html.indexOf("<section id=\"" + id + "\"");
        return html.substring(start, html.indexOf("</section>", start));
    }

    @Test
    void every_format_appears_and_the_lost_order_has_its_line_despite_clock_skew() throws Exception {
        Harness run = invalidRun(
                """
                cat /orders/formats.txt
                perl -e 'print "x" x 40000, "\\n"'
                echo "ERROR cannot log in with $$DB_PASSWORD"
                """, "--rate 40 --time-limit 10 --faults clock --fault-interval 1s --fault-hold 5s --op-timeout 3s");

        String formats = Files.readString(ORDERS.resolve("formats.txt"));
        String log = Files.readString(run.folder().logs("n1").resolve("orders.log"));
        assertThat(Placeholders.withoutNames(log))
                .startsWith(formats + "x".repeat(40_000) + "\nERROR cannot log in with ***\n");
        String logs = section(run, "logs");
        assertThat(Pattern.compile("style=\\w+").matcher(formats).results())
                .hasSize(12)
                .allMatch(style -> logs.contains(style.group()));
        assertThat(logs).doesNotContain(PASSWORD, "≈").contains("pool exhausted\n    at Store.save");

        CitedRequest lost = RunReader.read(run.folder()).excerpt().requests().stream()
                .filter(request -> request.call().value().equals("1150"))
                .findFirst()
                .orElseThrow();
        assertThat(lost.lines().get(0).at())
                .isBetween(lost.call().invokedAt() - 100_000_000L, lost.end() + 2_000_000_000L);
        assertThat(log)
                .containsPattern("/orders/1150 .*: " + lost.sent().id() + ";.*traceparent: "
                        + lost.sent().traceparent());
        assertThat(section(run, "why"))
                .contains(
                        "could not store order 1150",
                        "{id} " + lost.sent().id(),
                        "traceparent " + lost.sent().traceparent());
    }

    @Test
    void a_node_that_cannot_start_shows_the_error_above_a_deep_stack() throws Exception {
        Harness run = invalidRun(
                """
                if [ -e /started ]; then
                  perl -e 'print "\\nx.JournalException: cut\\n", map("\\tat x.Y.f$$_(Y.java)\\n", 1..900), "bye"'
                  exit 1
                fi
                touch /started
                echo ERROR harmless
                """, "--rate 10 --time-limit 5 --faults kill --fault-interval 1s --fault-hold 200ms --safety-only");

        assertThat(run.verdict().sentence())
                .contains("its log says: x.JournalException: cut")
                .doesNotContain("harmless");
        assertThat(section(run, "logs")).contains("x.JournalException: cut\n    at x.Y.f1(", "x.Y.f900(");
        assertThat(run.folder().logs("n1").resolve("orders.log"))
                .content()
                .contains("\nbye\nx.Journal")
                .endsWith("\nbye");
    }
}
