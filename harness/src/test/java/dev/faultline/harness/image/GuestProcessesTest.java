package dev.faultline.harness.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.system.Processes;
import dev.faultline.harness.system.SystemUnderTest.Process;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuestProcessesTest {
    private static Processes.Stat stat(long pid, long parent) {
        return new Processes.Stat(new Process(pid, pid), parent);
    }

    @Test
    void what_the_engine_was_asked_to_run_beside_the_system_is_none_of_it() {
        Process main = stat(10, 0).process();
        List<Processes.Stat> all =
                List.of(stat(10, 0), stat(11, 10), stat(12, 11), stat(13, 1), stat(20, 0), stat(21, 20));

        assertThat(ContainerProcessFinder.others(all, main))
                .extracting(Process::pid)
                .containsExactly(11L, 12L, 13L);
    }
}
