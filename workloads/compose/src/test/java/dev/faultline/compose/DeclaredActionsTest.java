package dev.faultline.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.fault.ScheduleFile;
import dev.faultline.harness.fault.Scheduled;
import dev.faultline.harness.fault.catalogue.Faults;
import dev.faultline.harness.system.Action;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredActionsTest {
    private static final Node NODE = new Node(
            "n2",
            "n2.test",
            null,
            port -> InetSocketAddress.createUnresolved("localhost", port + 1),
            new Topology.Member("n2", "db-2", "db", null, Ports.client(7000)));

    @TempDir
    Path folder;

    private SystemUnderTest read(String actions) throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yaml"), """
            services: {db: {image: acme/db}}
            x-faultline:
              port: 7000
              client: [cat]
              actions:
            """ + actions.indent(4));
        return ComposeSystem.read(file, "compose.yaml", Map.of()).system();
    }

    private String runLocally(String script, Duration timeout) throws Exception {
        Action action = read("tidy: {type: fault, run: {local: '" + script + "'}}")
                .actions()
                .get(0);
        return action.command().run(NODE, null, timeout);
    }

    @Test
    void actions_are_kinds_of_fault_that_schedules_can_name_and_reading_runs_none() throws IOException {
        SystemUnderTest system = read("""
            tidy: {type: maintenance, run: {local: touch ran}, hold: 1s}
            panic: {type: fault, run: [dbctl, panic], heal: dbctl calm, proof: dbctl down, stops-node: true}
            """);
        Path schedule = Files.writeString(folder.resolve("schedule.json"), """
            {"faults": [{"kind": "panic", "targets": ["n1"], "atMillis": 0, "holdMillis": 100}]}
            """);

        List<Scheduled> faults =
                ScheduleFile.read(schedule, Faults.available(system), List.of("n1"), system, Duration.ofMinutes(1));

        assertThat(faults.get(0).fault().stopped()).containsExactly("n1");
        assertThat(Faults.kindOf(faults.get(0).fault()).noun()).isEqualTo("panic fault");
        assertThat(Faults.names(Faults.maintenance(system))).containsExactly("tidy");
        assertThat(Faults.named("tidy", system).hold()).hasSeconds(1);
        assertThat(Faults.supported(system, Action.MAINTENANCE::equals))
                .accepts("tidy")
                .rejects("panic", "kill");
        assertThat(folder.resolve("ran")).doesNotExist();
    }

    @Test
    void an_action_declares_the_fatal_log_lines_that_it_causes() throws IOException {
        SystemUnderTest system = read("""
            crash: {type: fault, run: x, expected-logs: [failpoint panic, SIGABRT]}
            other: {type: fault, run: x}
            """);

        assertThat(Faults.named("crash", system).expectedLogLines("nodes"))
                .containsExactly("failpoint panic", "SIGABRT");
        assertThat(Faults.named("other", system).expectedLogLines("nodes")).isEmpty();
    }

    @Test
    void a_local_command_runs_next_to_the_file_with_the_placeholders_filled_in() throws Exception {
        String script = "host=kept; echo {node} {host} {host}:{port} $${host} *.yaml";

        assertThat(runLocally(script, Duration.ofSeconds(30)))
                .isEqualTo("exited with code 0: n2 n2.test localhost:7001 kept compose.yaml");
    }

    @Test
    void a_local_command_fails_with_its_exit_code_or_at_its_timeout() {
        assertThatThrownBy(() -> runLocally("echo refused >&2; exit 3", Duration.ofSeconds(30)))
                .hasMessage("exited with code 3: refused");
        assertThatThrownBy(() -> runLocally("sleep 600", Duration.ofMillis(100)))
                .hasMessageStartingWith("did not finish within");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tidy: {run: x}                              | type
        tidy: {type: chore, run: x}                 | maintenance
        tidy: {type: fault}                         | run
        tidy: {type: fault, run: []}                | must be a command
        tidy: {type: fault, run: {remote: x}}       | local
        tidy: {type: fault, run: x, undo: y}        | heal
        tidy: {type: fault, run: x, hold: 2h}       | must be from 100ms to 1h
        tidy: {type: fault, run: x, target: leader} | needs x-faultline.leader
        kill: {type: fault, run: x}                 | is the name of a kind of fault
        default: {type: fault, run: x}              | not be all, none, default
        a: {type: fault, run: x, expected-logs: (}  | must be a regular expression
        a: {type: fault, run: x, expected-logs: .*} | must not match an empty line
        a+b: {type: fault, run: x}                  | lower-case letters
        """)
    void a_wrong_declaration_is_rejected_with_its_line(String action, String complaint) {
        assertThatThrownBy(() -> read(action))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("compose.yaml:6: x-faultline.actions.")
                .hasMessageContaining(complaint);
    }
}
