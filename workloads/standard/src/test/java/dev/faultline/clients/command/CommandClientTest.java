package dev.faultline.clients.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.faultline.clients.Loopback;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.secret.Secrets;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs of the shell as clients: what becomes of an operation whatever they do. */
@Timeout(60)
@SuppressWarnings("try") // of clients that are closed
@Execution(ExecutionMode.CONCURRENT)
class CommandClientTest {
    private static final Invocation ADD = new Invocation(0, 0, 0, "add", 5L);
    private static final String OK = "echo '{\"type\":\"ok\",\"value\":5}'";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private ClientProcess client(String script, Duration timeout) throws Exception {
        Options options = Options.resolve(List.of(Option.number("ops-per-key", "", 7, 1)), Map.of());
        return new Command(Path.of("/bin/sh"), node -> List.of("-c", script), folder)
                .client(Loopback.node("n1", 1), options, timeout, log());
    }

    private Path log() {
        return folder.resolve("client logs/client-0.log");
    }

    private static void assertUnknown(ClientProcess client, String message) {
        assertThatThrownBy(() -> client.invoke(ADD))
                .isInstanceOf(IOException.class)
                .hasMessage(message);
    }

    @Test
    void one_program_answers_one_operation_after_the_other() throws Exception {
        try (ClientProcess client = client(
                "while read -r line; do n=$((n + 1)); echo \"{\\\"type\\\":\\\"ok\\\",\\\"value\\\":$n}\"; done",
                PATIENCE)) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(1L));
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(2L));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_program_is_told_the_workload_and_survives_its_own_info_only_on_request(boolean kept) throws Exception {
        String script = "read -r line; echo '{\"type\":\"info\",\"error\":\"first\"}'; read -r line;"
                + " printf '{\"type\":\"ok\",\"value\":\"%s\"}\\n' \"$FAULTLINE_WORKLOAD\"; cat";
        Command usual = new Command(Path.of("/bin/sh"), node -> List.of("-c", script), folder);
        Command command = kept ? usual.withoutRestarts() : usual;
        Options none = Options.resolve(List.of(), Map.of());
        List<Completion> answers = new ArrayList<>();
        for (int process = 0; process < 2; process++) {
            try (ClientProcess client = command.client("set", Loopback.node("n1", 1), none, PATIENCE, log())) {
                answers.add(client.invoke(ADD));
            }
        }
        Completion unknown = Completion.info(5L, "first");
        assertThat(answers).containsExactly(unknown, kept ? Completion.ok("set") : unknown);
    }

    @Test
    void it_finds_node_time_and_options_in_its_environment() throws Exception {
        String told = "\\\"$FAULTLINE_NODE $FAULTLINE_TIMEOUT_MILLIS $FAULTLINE_OPTION_OPS_PER_KEY\\\"";
        try (ClientProcess client =
                client("read -r line; echo \"{\\\"type\\\":\\\"ok\\\",\\\"value\\\":" + told + "}\"; cat", PATIENCE)) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok("n1 20000 7"));
        }
    }

    @Test
    void it_gets_the_variables_of_its_system_and_a_secret_that_it_prints_is_masked() throws Exception {
        Secrets.addSetting("API_TOKEN", "Rr55+Ss66");
        Command command = new Command(
                Path.of("/bin/sh"),
                node -> List.of("-c", "read -r line; printf 'denied: %s' \"$API_TOKEN\" >&2; exit 3"),
                folder,
                Map.of("API_TOKEN", "Rr55+Ss66"));
        try (ClientProcess client =
                command.client(Loopback.node("n1", 1), Options.resolve(List.of(), Map.of()), PATIENCE, log())) {
            assertThatThrownBy(() -> client.invoke(ADD))
                    .isInstanceOf(IOException.class)
                    .message()
                    .doesNotContain("Rr55");
            assertThat(Await.until(
                            Clock.system(),
                            PATIENCE,
                            Duration.ofMillis(10),
                            () -> log().toFile().length() > 0))
                    .isTrue();
        }
        assertThat(log()).content().matches("denied: \\*{3}\\[[\\w#]+]\\n?");
    }

    @Test
    void silence_until_the_time_is_up_is_an_unknown_outcome() throws Exception {
        try (ClientProcess client = client("cat >/dev/null", Duration.ofMillis(100))) {
            assertUnknown(client, "no answer within 100 ms");
        }
    }

    /** A new one would need as long again. It takes no second operation before it has answered the first. */
    @Test
    void a_program_that_starts_for_longer_than_an_operation_may_take_serves_those_that_come_later() throws Exception {
        Command command = new Command(
                Path.of("/bin/sh"),
                node -> List.of(
                        "-c",
                        "echo $$ >>pids; until [ -e up ]; do sleep 0.01; done; while read -r line; do n=$((n + 1));"
                                + " echo \"{\\\"type\\\":\\\"ok\\\",\\\"value\\\":$n}\"; done"),
                folder);
        Options none = Options.resolve(List.of(), Map.of());
        Duration timeout = Duration.ofMillis(100);
        try (ClientProcess client = command.client(Loopback.node("n1", 1), none, timeout, log())) {
            assertUnknown(client, "no answer within 100 ms");
        }
        assertThatThrownBy(() -> command.client(Loopback.node("n1", 1), none, timeout, log()))
                .as("nothing is sent")
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("the client's program is still starting");

        Files.createFile(folder.resolve("up"));
        try (ClientProcess client = command.client(Loopback.node("n1", 1), none, PATIENCE, log())) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(2L));
            assertThat(pids()).hasSize(1);
        }
    }

    @Test
    void where_programs_start_in_time_a_silent_one_is_ended_at_once() throws Exception {
        Command command = new Command(
                Path.of("/bin/sh"),
                node -> List.of("-c", "echo $$ >>pids; read -r line; [ -e silent ] || " + OK + "; cat >/dev/null"),
                folder);
        Options none = Options.resolve(List.of(), Map.of());
        Duration timeout = Duration.ofSeconds(2);
        try (ClientProcess client = command.client(Loopback.node("n1", 1), none, timeout, log())) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(5L));
        }
        Files.createFile(folder.resolve("silent"));
        try (ClientProcess client = command.client(Loopback.node("n1", 1), none, timeout, log())) {
            assertUnknown(client, "no answer within 2000 ms");
        }
        assertThat(pids())
                .hasSize(2)
                .noneMatch(pid -> ProcessHandle.of(Long.parseLong(pid))
                        .filter(ProcessHandle::isAlive)
                        .isPresent());
    }

    @Test
    void a_program_that_ends_leaves_the_outcome_unknown_and_its_last_words_tell_why() throws Exception {
        try (ClientProcess client =
                client("read -r line; echo first >&2; echo 'no such table' >&2; exit 3", PATIENCE)) {
            assertUnknown(client, "the client's program closed its output, ended with 3: no such table");
        }
        assertThat(log()).hasContent("first\nno such table\n");
    }

    /** The second line of the last one would be taken for the answer to the next operation. */
    @ParameterizedTest
    @ValueSource(strings = {"read -r line; " + OK, "while read -r line; do " + OK + "; echo hello; done"})
    void one_that_ended_or_spoke_unasked_is_replaced_before_anything_is_sent(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script);
        List<ClientProgram> started = new ArrayList<>();
        CommandClient.Programs programs = () -> {
            started.add(ClientProgram.start(builder, log()));
            return started.get(started.size() - 1);
        };
        try (ClientProcess client = new CommandClient(programs, PATIENCE)) {
            for (int asked = 1; asked <= 3; asked++) {
                assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(5L));
                assertThat(started).hasSize(asked);
                ClientProgram last = started.get(asked - 1);
                await().until(() -> !last.isListening());
            }
        }
    }

    @Test
    void what_no_program_can_be_had_for_has_certainly_not_happened() throws Exception {
        // A script that was just written may not start while a process that another test forks still has it open.
        Path program = Files.createSymbolicLink(folder.resolve("sh"), Path.of("/bin/sh"));
        Command command = new Command(program, node -> List.of("-c", "read -r line; " + OK), folder);
        Options none = Options.resolve(List.of(), Map.of());
        try (ClientProcess client = command.client(Loopback.node("n1", 1), none, PATIENCE, log())) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(5L));
            Files.delete(program);
            await().untilAsserted(() -> assertThatThrownBy(() -> client.invoke(ADD))
                    .isInstanceOf(DefiniteFailure.class)
                    .hasMessageStartingWith("not sent, the client's program does not start: "));
        }
        assertThatThrownBy(() -> command.client(Loopback.node("n1", 1), none, PATIENCE, log()))
                .isInstanceOf(IOException.class);
    }

    @Test
    void a_program_that_will_not_end_is_killed_with_what_it_has_started() throws Exception {
        ClientProcess client = client(
                "trap '' TERM; (trap '' TERM; while :; do sleep 0.1; done) & echo $! >>pids; echo $$ >>pids; read -r"
                        + " line; "
                        + OK + "; while :; do sleep 0.1; done",
                PATIENCE);
        client.invoke(ADD);
        List<ProcessHandle> all = pids().stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .toList();
        assertThat(all).hasSize(2).allMatch(ProcessHandle::isAlive);
        client.close();
        await().untilAsserted(() -> assertThat(all).noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void errors_are_kept_up_to_a_size_and_never_hold_a_program_up() throws Exception {
        String megabyte = "head -c 1000000 /dev/zero | tr '\\0' x >&2";
        try (ClientProcess client = client("read -r line; " + megabyte + "; " + OK + "; cat", PATIENCE)) {
            assertThat(client.invoke(ADD)).isEqualTo(Completion.ok(5L));
        }
        assertThat(Files.size(log())).isBetween(256_000L, 280_000L);
        assertThat(Files.readString(log())).endsWith("x\n(further output omitted)\n");
    }

    private List<String> pids() throws IOException {
        return Files.readAllLines(folder.resolve("pids"));
    }
}
