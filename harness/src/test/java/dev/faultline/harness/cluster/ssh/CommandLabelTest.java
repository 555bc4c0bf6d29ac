package dev.faultline.harness.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Shell;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandLabelTest {
    @ParameterizedTest
    @CsvSource({
        "sh|-c|cat a; cat b|reading the counters, reading the counters",
        "sh|-c|cat a; cat b, a shell script",
        "/bin/bash|-c|cat $1|bash|a, a shell script",
        "faultline-disk|lose|torn, faultline-disk lose",
        "env|PASSWORD=a b|/usr/bin/psql|--command|select 1, psql"
    })
    void a_step_is_named_without_its_script_and_arguments(String command, String name) {
        assertThat(CommandLabel.of(List.of(command.split("\\|", -1)))).isEqualTo(name);
    }

    @Test
    void a_timeout_is_reported_once_by_its_step_and_seconds() {
        Shell.Result result = new Shell.Result(124, "", "waiting\nn1: sync did not finish within 10 s");

        assertThatThrownBy(result::orThrow).hasMessage("n1: sync did not finish within 10 s");
        assertThat(result.summary(Duration.ofSeconds(10))).isEqualTo("did not finish within 10 s: waiting");
        assertThatThrownBy(new Shell.Result(124, "", "")::orThrow)
                .hasMessage("a command did not finish within its time limit");
    }
}
