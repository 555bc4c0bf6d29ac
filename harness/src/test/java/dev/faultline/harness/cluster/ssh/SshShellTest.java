package dev.faultline.harness.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class SshShellTest {
    private static boolean isAlive(String pid) {
        try {
            return new ProcessBuilder("sh", "-c", SshShell.allAliveScript(List.of(pid)))
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_zombie_has_ended() throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec cat").start();
        try {
            String pid = parent.inputReader().readLine();
            // The echo shows that cat, which reaps no child, has replaced the shell.
            parent.outputWriter().append("echo\n").flush();
            assertThat(parent.inputReader().readLine()).isEqualTo("echo");
            assertThat(isAlive(pid)).isTrue();

            parent.children().forEach(ProcessHandle::destroyForcibly);

            assertThat(Await.until(Clock.system(), Duration.ofSeconds(10), Duration.ofMillis(50), () -> !isAlive(pid)))
                    .isTrue();
            assertThat(Path.of("/proc", pid, "status")).content().contains("zombie");
        } finally {
            parent.destroy();
        }
    }
}
