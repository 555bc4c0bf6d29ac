package dev.faultline.systems.spark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SupervisorTest {
    /** All write to one pipe, which ends when the last of them has. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void programs_are_started_again_and_die_with_it_and_so_do_their_children() throws Exception {
        String script = ProcessSupervisor.script(Map.of("brief", "false", "parent", "sh -c 'sleep 60 & wait'"));
        List<Process> both = ProcessBuilder.startPipeline(
                List.of(new ProcessBuilder("setsid", "bash", "-c", script), new ProcessBuilder("cat")));
        try (BufferedReader log = both.get(1).inputReader(UTF_8)) {
            try {
                assertThat(log.lines().filter(line -> line.contains("ended")).limit(2))
                        .hasSize(2)
                        .allMatch(line -> line.contains("brief has ended with 1"));
            } finally {
                both.get(0).destroyForcibly();
            }

            assertThat(both.get(1).waitFor(20, TimeUnit.SECONDS)).isTrue();
        }
    }
}
