package dev.faultline.nodeimage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code faultline-trial} on kernels that cannot be had here: commands that answer as they do on those. */
class TrialTest {
    private static final String REFUSED = "echo 'RULE_APPEND failed (Invalid argument)' >&2; exit 1";

    @TempDir
    Path folder;

    /** A kernel that can do everything. */
    @BeforeEach
    void healthy() throws IOException {
        command("iptables-restore", "cat >/dev/null");
        command("iptables", "");
        command("update-alternatives", "echo \"${3##*-}\" >'%s/alternative'".formatted(folder));
        command("tc", "");
        command("ss", "touch '%s/destroyed'".formatted(folder));
        command("faultline-probe", """
                [ "$1" = hold ] || exit 0
                echo answered
                for i in 1 2 3 4 5 6 7 8 9 10; do [ -e '%1$s/destroyed' ] && echo reset && exit; sleep 0.05; done
                """.formatted(folder));
        command("faultline-disk", "");
        command("faultline-clock", "[ $1 != read ] || printf '1\\t1\\t3600000000000\\t1\\n'");
    }

    private void command(String name, String script) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Map<String, String> trial() throws Exception {
        String script = Files.readString(resource("faultline-trial"))
                .replace("/tmp/", folder + "/"); // several tests may run on one machine
        ProcessBuilder builder = new ProcessBuilder(List.of("/bin/sh", "-c", script)).redirectErrorStream(true);
        builder.environment().put("PATH", folder + ":" + System.getenv("PATH"));
        Process process = builder.start();
        Map<String, String> answers = new TreeMap<>();
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> answers.put(line.split(" ")[0], line.split(" ", 2)[1]));
        assertThat(process.waitFor()).isZero();
        return answers;
    }

    private static Path resource(String name) {
        return Path.of("src/main/resources/dev/faultline/nodeimage/node", name);
    }

    @Test
    void everything_is_tried() throws Exception {
        assertThat(trial())
                .containsOnlyKeys("rules", "loss", "destroy", "disk", "clock", "netem", "tbf")
                .allSatisfy((ability, answer) -> assertThat(answer).isEqualTo("ok"));
    }

    /** As WSL2's does. */
    @Test
    void where_nf_tables_lists_rules_and_refuses_them_the_older_interface_is_taken() throws Exception {
        command(
                "iptables-restore",
                "cat >/dev/null; grep -qs legacy '%s/alternative' && exit; %s".formatted(folder, REFUSED));
        assertThat(trial()).containsEntry("rules", "ok");
        assertThat(folder.resolve("alternative")).hasContent("legacy");
    }

    @Test
    void where_neither_takes_rules_the_first_refusal_is_told() throws Exception {
        command("iptables-restore", "cat >/dev/null; " + REFUSED);
        assertThat(trial()).containsEntry("rules", "no RULE_APPEND failed (Invalid argument)");
        assertThat(folder.resolve("alternative")).hasContent("nft");
    }

    /** ss itself ends with 0 there and says nothing. */
    @Test
    void a_kernel_that_destroys_no_connections_is_found_out() throws Exception {
        command("ss", "");
        assertThat(trial())
                .containsEntry("destroy", "no ss -K destroys no connection: the kernel lacks INET_DIAG_DESTROY")
                .containsEntry("loss", "ok");
    }

    @Test
    void on_other_processors_the_stand_in_for_the_clock_helper_says_why() throws Exception {
        command("uname", "echo s390x");
        command("faultline-clock", Files.readString(resource("clock/refusal")));
        assertThat(trial())
                .containsEntry(
                        "clock", "no faultline-clock: clocks can be moved on x86_64 and arm64 only, this is s390x");
    }

    @Test
    void a_clock_that_does_not_move_is_no_clock_that_can_be_moved() throws Exception {
        command("faultline-clock", "[ $1 != read ] || printf '1\\t1\\t12\\t1\\n'");
        assertThat(trial()).containsEntry("clock", "no a clock that was moved by an hour is off by 12 ns");
    }
}
