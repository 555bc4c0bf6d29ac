package dev.faultline.harness.junit;

import static dev.faultline.harness.generator.Generators.eachThread;
import static dev.faultline.harness.generator.Generators.once;
import static dev.faultline.harness.generator.Generators.repeat;
import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.checkers.verdict.Checker;
import dev.faultline.checkers.verdict.Verdict;
import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Service;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.client.Workload;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.generator.Generator;
import dev.faultline.harness.operation.Completion;
import dev.faultline.harness.operation.Invocation;
import dev.faultline.harness.operation.Operation;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.SystemUnderTest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workload that no system knows, on a system whose clients take operations as they are. */
class HandedOverTest {
    @TempDir
    private Path results;

    /** Remembers what it was asked. */
    private static final class Taking extends Memory.System implements TakesOperations {
        private final Queue<String> asked = new ConcurrentLinkedQueue<>();
        private final Queue<Path> logs = new ConcurrentLinkedQueue<>();

        @Override
        public ClientProcess client(Node node, Options options, Duration timeout, Path log) {
            logs.add(log);
            return new ClientProcess() {
                @Override
                public Completion invoke(Invocation invocation) {
                    asked.add(node + " " + invocation.function() + " " + invocation.value());
                    return invocation.function().equals("refuse")
                            ? Completion.fail(null, "not today")
                            : Completion.ok(invocation.value());
                }

                @Override
                public void close() {}
            };
        }
    }

    /** @param first what it asks before all else */
    private record Greetings(String first, boolean changesMembers) implements Workload<Service> {
        @Override
        public String name() {
            return "greetings";
        }

        @Override
        public List<Option> options() {
            return List.of();
        }

        @Override
        public boolean runsOn(SystemUnderTest system) {
            return false;
        }

        @Override
        public Service open(SystemUnderTest system, Node node, Options options, Duration timeout) {
            throw new AssertionError("there is no such service");
        }

        @Override
        public List<Operation> preparation(Options options) {
            return List.of(new Operation(first, 7L));
        }

        @Override
        public void warmUp(Service service) {
            throw new AssertionError("there is no such service");
        }

        @Override
        public int group(int nodes) {
            return 1;
        }

        @Override
        public Generator operations(Shape shape, Options options) {
            return repeat(new Operation("greet", 1L));
        }

        @Override
        public Generator finalOperations(Shape shape, Options options) {
            return eachThread(once(new Operation("leave", 2L)));
        }

        @Override
        public Completion apply(Service service, Invocation invocation) {
            throw new AssertionError("there is no such service");
        }

        @Override
        public Set<String> functions() {
            return Set.of("greet", "leave");
        }

        @Override
        public Set<String> reads() {
            return Set.of();
        }

        @Override
        public Checker checker(Options options) {
            return new Checker() {
                @Override
                public String name() {
                    return "manners";
                }

                @Override
                public Verdict check(dev.faultline.checkers.history.History history) {
                    return Verdict.valid();
                }
            };
        }
    }

    private Chaos chaos(Taking system, Greetings workload) {
        return Chaos.test(system, workload)
                .nodes(2)
                .timeLimit(Duration.ofSeconds(1))
                .results(results);
    }

    @Test
    void its_operations_reach_the_clients_what_it_prepares_first() throws Exception {
        Taking system = new Taking();
        ChaosRun run = chaos(system, new Greetings("open", false)).run(SerialRunExecutor.provider("memory"));
        assertThat(run).isValid();
        assertThat(system.asked)
                .startsWith("n1 open 7")
                .contains("n1 greet 1", "n2 greet 1")
                .last()
                .asString()
                .endsWith(" leave 2");
        assertThat(system.asked).filteredOn(asked -> asked.contains("open")).hasSize(1);
        assertThat(system.logs)
                .contains(run.folder().path().resolve("client logs/client-3.log"))
                .allMatch(log -> log.startsWith(run.folder().path()));
    }

    @Test
    void without_what_it_prepares_there_is_no_run() {
        assertThatThrownBy(() ->
                        chaos(new Taking(), new Greetings("refuse", false)).run(SerialRunExecutor.provider("memory")))
                .hasMessage("the workload could not be prepared on n1: the client did not refuse but said: not today");
    }

    @Test
    void one_that_changes_members_needs_its_service() {
        assertThatThrownBy(() ->
                        chaos(new Taking(), new Greetings("open", true)).run(SerialRunExecutor.provider("memory")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("--workload: greetings does not run on memory");
    }
}
