package dev.faultline.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.DefiniteFailure;
import dev.faultline.harness.client.Registers;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Against a lone server on the loopback that may not know what the others agreed on, and remembers what it was asked. */
@Timeout(30)
@Execution(ExecutionMode.CONCURRENT)
class ZooKeeperRegistersTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String PATH = "/register-1";

    private LoneZooKeeper server;

    /** One request to a register. */
    private interface Call {
        void on(Registers registers) throws Exception;
    }

    static Stream<Arguments> calls() {
        return Stream.of(
                Arguments.of("read", "set /", (Call) r -> r.read("1")),
                Arguments.of("write", "set /register-1", (Call) r -> r.write("1", 5)),
                Arguments.of("cas", "get /register-1", (Call) r -> r.compareAndSet("1", 5, 6)));
    }

    @BeforeEach
    void open() throws IOException {
        server = new LoneZooKeeper();
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private void with(ReadMode reads, Call call) throws Exception {
        try (Registers registers = new ZooKeeperRegisters(server.endpoint(), reads, TIMEOUT)) {
            call.on(registers);
        }
    }

    @Test
    void a_swap_does_not_mistake_a_recreated_node_for_the_one_that_it_read() throws Exception {
        try (Registers registers = new ZooKeeperRegisters(server.endpoint(), ReadMode.QUORUM, true, TIMEOUT)) {
            registers.write("1", 5);
            server.recreatedElsewhere(PATH, 7);
            assertThat(registers.compareAndSet("1", 5, 6)).isFalse();
            server.recreatedElsewhere(PATH, 8);
            assertThat(registers.compareAndSet("1", 7, 6)).isFalse();
            assertThat(registers.compareAndSet("1", 8, 9)).isTrue();
            registers.delete("1");
            assertThat(registers.read("1")).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource(ReadMode.class)
    void registers_hold_what_was_written_and_swap_what_they_hold(ReadMode reads) throws Exception {
        with(reads, registers -> {
            assertThat(registers.read("1")).isNull();
            assertThat(registers.compareAndSet("1", 4, 6)).isFalse();
            registers.write("1", 5);
            assertThat(registers.compareAndSet("1", 4, 6)).isFalse();
            assertThat(registers.compareAndSet("1", 5, 6)).isTrue();
            assertThat(registers.read("1")).isEqualTo(6L);
        });
    }

    @ParameterizedTest
    @CsvSource({"QUORUM, 6", "SYNC, 5", "PLAIN, 5"})
    void only_a_write_of_its_own_shows_a_session_what_others_wrote_elsewhere(ReadMode reads, long seen)
            throws Exception {
        with(reads, registers -> {
            registers.write("1", 5);
            server.writtenElsewhere(PATH, 6);
            assertThat(registers.read("1")).isEqualTo(seen);
        });
    }

    @ParameterizedTest
    @EnumSource(ReadMode.class)
    void a_mismatch_is_told_only_of_a_current_value(ReadMode reads) throws Exception {
        with(reads, registers -> {
            registers.write("1", 5);
            server.writtenElsewhere(PATH, 6);
            assertThat(registers.compareAndSet("1", 6, 7))
                    .as("the server showed 5")
                    .isTrue();
            server.writtenElsewhere(PATH, 8);
            assertThat(registers.compareAndSet("1", 7, 9))
                    .as("the server showed 7")
                    .isFalse();
            assertThat(registers.read("1")).isEqualTo(8L);
        });
    }

    @Test
    void a_first_write_that_another_one_forestalled_has_not_happened() throws Exception {
        server.contested = PATH;
        with(ReadMode.QUORUM, registers -> {
            assertThatThrownBy(() -> registers.write("1", 5)).isInstanceOf(DefiniteFailure.class);
            assertThat(registers.read("1")).isZero();
        });
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    void a_connection_that_breaks_leaves_the_outcome_unknown_and_nothing_is_sent_again(
            String name, String request, Call call) throws Exception {
        server.breaksTheConnection = true;
        with(
                ReadMode.QUORUM,
                registers -> assertThatThrownBy(() -> call.on(registers)).isNotInstanceOf(DefiniteFailure.class));
        assertThat(server.requests).containsExactly(request);
    }
}
