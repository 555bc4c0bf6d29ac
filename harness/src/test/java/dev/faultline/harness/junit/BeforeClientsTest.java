package dev.faultline.harness.junit;

import static dev.faultline.harness.junit.ChaosAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.ClientProcess;
import dev.faultline.harness.client.Registers;
import dev.faultline.harness.client.TakesOperations;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Provider;
import dev.faultline.harness.option.Option;
import dev.faultline.harness.option.Options;
import dev.faultline.harness.system.PaperSystem;
import dev.faultline.harness.system.SystemUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What comes before clients begin. */
class BeforeClientsTest {
    @TempDir
    private Path results;

    private Chaos chaos(SystemUnderTest system) {
        return Chaos.test(system, new Memory.Work())
                .nodes(2)
                .timeLimit(Duration.ofSeconds(1))
                .results(results);
    }

    @Test
    void an_image_that_cannot_be_built_is_told_before_there_are_nodes() {
        SystemUnderTest system = new Memory.System() {
            @Override
            public List<String> makeImages() {
                throw new IllegalStateException("acme/db cannot be built");
            }
        };
        Provider provider = new Provider() {
            @Override
            public String name() {
                return "memory";
            }

            @Override
            public Cluster provide(String run, int nodes, Ports ports) {
                throw new AssertionError("nodes were made");
            }
        };

        assertThatThrownBy(() -> chaos(system).run(provider)).hasMessage("acme/db cannot be built");
    }

    @Test
    void a_node_that_listens_before_it_takes_clients_is_asked_again() throws Exception {
        AtomicInteger asked = new AtomicInteger();
        SystemUnderTest system = new Memory.System() {
            @Override
            public Registers registers(Node node, Options options, Duration timeout) {
                if (asked.incrementAndGet() < 3) {
                    throw new IllegalStateException("no session yet");
                }
                return super.registers(node, options, timeout);
            }
        };

        assertThat(chaos(system).run(SerialRunExecutor.provider("memory"))).isValid();
    }

    /** Clients that know one workload. */
    private record Appending() implements PaperSystem, TakesOperations {
        @Override
        public String name() {
            return "log";
        }

        @Override
        public List<Option> options() {
            return List.of();
        }

        @Override
        public Optional<Process> process(Node node) {
            return Optional.empty();
        }

        @Override
        public boolean knows(String workload) {
            return workload.equals("append");
        }

        @Override
        public ClientProcess client(Node node, Options options, Duration timeout, Path log) throws IOException {
            throw new IOException("nobody is there");
        }
    }

    @Test
    void a_workload_that_clients_do_not_know_does_not_run() {
        assertThat(new Memory.Work().canBeTriedOn(new Appending())).isFalse();
    }
}
