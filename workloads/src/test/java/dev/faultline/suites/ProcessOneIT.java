package dev.faultline.suites;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Services that depend on what process 1 is behave as under Docker Compose. */
@Tag("slow")
@ExtendWith(Containers.class)
class ProcessOneIT {
    private static final Path STORE =
            Path.of("src/test/resources/process-one/store.pl").toAbsolutePath();
    private static final String CLOCK_AHEAD = """
            {"atMillis": 2000, "holdMillis": 2000, "kind": "clock", "shape": "bump", "targets": ["n1"], "amount": 3600000}
            """;

    @TempDir
    Path folder;

    private Harness run(int exitCode, String settings, String faults) throws Exception {
        Path file = Files.writeString(
                folder.resolve("compose.yaml"), """
                name: store
                services:
                  store:
                    image: %s
                    volumes: ["%s:/store.pl:ro"]
                %s
                x-faultline:
                  port: 8080
                  client:
                    set: {add: "POST /items/{value}", read: GET /items}
                """.formatted(TutorialIT.baseImage(), STORE, settings.indent(4)));
        Path schedule =
                Files.writeString(folder.resolve("faults.json"), "{\"version\": 2, \"faults\": [" + faults + "]}");
        String command =
                "run --workload set --rate 20 --concurrency 2 --time-limit 8 --recovery-time 15s --seed 1 --system "
                        + file + " --schedule " + schedule;
        Harness run = Harness.run(Files.createDirectory(folder.resolve("results")), command.split(" ", -1));
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        return run;
    }

    @Test
    void a_clock_fault_reaches_a_server_that_a_script_started_as_a_daemon() throws Exception {
        Harness run = run(1, "command: [sh, -c, '(setsid perl /store.pl &); exec tail -f /dev/null']", CLOCK_AHEAD);

        assertThat(run.verdict().sentence()).contains("lost");
        assertThat(run.faults().faults().get(0).proof().proved()).isTrue();
    }

    @Test
    void process_1_writes_to_its_own_log_and_ignores_sigterm() throws Exception {
        Harness run = run(0, """
                command: [sh, -c, 'exec perl /store.pl > /proc/1/fd/1 2>&1']
                stop_grace_period: 1s
                """, """
                {"atMillis": 2000, "holdMillis": 500, "kind": "restart", "shape": "term", "targets": ["n1"]}
                """);

        assertThat(run.folder().logs("n1").resolve("store.log"))
                .content()
                .startsWith("listening as process 1\nlistening as process 1\n");
        assertThat(run.faults().faults().get(0).proof().summary())
                .startsWith("n1 did not shut down within its grace period of 1 s and got SIGKILL");
    }

    @Test
    void a_health_check_that_kills_the_init_makes_the_policy_restart_the_service() throws Exception {
        Harness run = run(2, """
                command: [perl, /store.pl]
                init: true
                restart: always
                healthcheck: {test: "test -e /failed || { touch /failed; kill 1; }", interval: 4s}
                """, "");

        assertThat(run.verdict().sentence()).contains("code 143");
        assertThat(run.folder().logs("n1").resolve("store.log"))
                .content()
                .containsPattern("(listening as process (?!1\n)\\d+\n){2}");
    }
}
