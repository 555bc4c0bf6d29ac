package dev.faultline.clients;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.junit.Chaos;
import dev.faultline.harness.junit.ChaosRun;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.option.Options;
import dev.faultline.workloads.register.Register;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.opentest4j.TestAbortedException;

/** The example clients of the manual, as programs, on a server that they fit. */
@Timeout(300)
@SuppressWarnings("try") // of clients that are closed
@Execution(ExecutionMode.CONCURRENT)
@Isolated
class ExampleClientsIT {
    private static final Path EXAMPLES = Path.of("src", "it", "clients");

    @TempDir
    private static Path built;

    @TempDir
    private Path results;

    private final KeyValueServer server = new KeyValueServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private ClientKind kind(String language) throws Exception {
        List<String> command = language.equals("python3")
                ? List.of("python3", EXAMPLES.resolve("client.py").toString())
                : List.of(compiled().toString());
        List<String> words =
                Stream.concat(command.stream(), Stream.of("{host}", "{port}")).toList();
        return ClientKinds.of(words, Ports.client(80), Path.of(""));
    }

    private static synchronized Path compiled() throws Exception {
        Path program = built.resolve("client");
        if (!Files.exists(program)) {
            Process build = new ProcessBuilder("go", "build", "-o", program.toString(), "client.go")
                    .directory(EXAMPLES.toFile())
                    .inheritIO()
                    .start();
            assertThat(build.waitFor()).isZero();
        }
        return program;
    }

    private static void require(String program) {
        boolean there = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
        if (!there) {
            String message = "THE EXAMPLE CLIENT WAS NOT TRIED: no " + program + " on the PATH";
            System.err.println("!!! " + message + " !!!");
            throw new TestAbortedException(message);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3", "go"})
    void tells_what_it_did_what_it_did_not_and_what_nobody_knows(String language) throws Exception {
        require(language);
        TakesOperations clients = (TakesOperations) kind(language).offered();
        Options none = Options.resolve(List.of(), Map.of());
        Duration patience = Duration.ofSeconds(20);
        try (ClientProcess client =
                clients.client(Loopback.node("n1", server.port()), none, patience, results.resolve("log"))) {
            assertThat(ask(client, "read", null)).isEqualTo(Completion.ok(keyed(null)));
            assertThat(ask(client, "write", 5L)).isEqualTo(Completion.ok(keyed(5L)));
            assertThat(ask(client, "cas", List.of(5L, 6L))).isEqualTo(Completion.ok(keyed(List.of(5L, 6L))));
            assertThat(ask(client, "cas", List.of(5L, 7L)))
                    .isEqualTo(Completion.fail(keyed(List.of(5L, 7L)), "it held another value"));
            assertThat(ask(client, "read", null)).isEqualTo(Completion.ok(keyed(6L)));
            server.close();
            assertThat(ask(client, "write", 8L).outcome()).isEqualTo(Completion.Outcome.INFO);
        }
    }

    private static Completion ask(ClientProcess client, String function, @Nullable Object value) throws Exception {
        return client.invoke(new Invocation(0, 0, 0, function, keyed(value)));
    }

    private static List<@Nullable Object> keyed(@Nullable Object value) {
        return Arrays.asList("k", value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"python3", "go"})
    void drives_a_whole_run(String language) throws Exception {
        require(language);
        ChaosRun run = Chaos.test(ServedSystem.with(kind(language)), new Register())
                .nodes(2)
                .rate(50)
                .opTimeout(Duration.ofSeconds(10))
                .timeLimit(Duration.ofSeconds(5))
                .recoveryTime(Duration.ofSeconds(10))
                .seed(1)
                .results(results)
                .run(new Loopback(server.port()));
        assertThat(run).isValid();
        assertThat(run.history().operations().stream().filter(operation -> operation.isOk()))
                .hasSizeGreaterThan(100);
    }
}
