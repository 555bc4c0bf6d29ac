package dev.faultline.systems.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.harness.client.Tasks.State;
import dev.faultline.harness.client.Tasks.Task;
import dev.faultline.harness.cluster.Node;
import dev.faultline.systems.Door;
import dev.faultline.systems.NoShell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparkTest {
    @Test
    void a_task_is_done_when_spark_says_so_and_has_the_effects_that_are_there() {
        Collection<Task> tasks = ZooKeeperTaskStore.tasks(
                List.of("1", "2", "3"),
                List.of("3", "4", "5"),
                List.of("2_n1_01", "3_n2_02", "4_n1_09", "4_n3_03", "6_n2_04"));

        assertThat(tasks)
                .containsExactlyInAnyOrder(
                        new Task(1, State.SUBMITTED, 0, null),
                        new Task(2, State.RUNNING, 1, "n1"),
                        new Task(3, State.DONE, 1, "n2"),
                        new Task(4, State.DONE, 2, "n1"),
                        new Task(5, State.DONE, 0, null),
                        new Task(6, State.RUNNING, 1, "n2"));
    }

    @ParameterizedTest
    @CsvSource({
        "STANDBY ALIVE STANDBY, 3, true, true",
        "STANDBY ALIVE STANDBY, 2, true, false",
        "STANDBY ALIVE, 3, true, false",
        "STANDBY RECOVERING STANDBY, 3, false, false",
        "ALIVE ALIVE STANDBY, 3, false, false"
    })
    void masters_are_well_when_one_leads_all_workers_and_the_others_stand_by(
            String states, int workers, boolean led, boolean well) {
        List<MasterStatus> masters = Stream.of(states.split(" "))
                .map(state -> new MasterStatus(new Node("n1", "127.0.0.1", new NoShell()), state, workers, 1))
                .toList();

        assertThat(MasterStatus.leading(masters).isPresent()).isEqualTo(led);
        assertThat(MasterStatus.amiss(masters, 3).isEmpty()).isEqualTo(well);
    }

    @Test
    void there_is_no_client_of_a_server_that_opens_no_session() throws IOException {
        try (Door door = new Door("without a quorum", Socket::close)) {
            Node node =
                    new Node("n1", "127.0.0.1", new NoShell(), any -> new InetSocketAddress("127.0.0.1", door.port()));

            assertThatThrownBy(() -> new ZooKeeperTaskStore(node, Duration.ofMillis(200)))
                    .hasMessage("ZooKeeper on n1 opens no session");
        }
    }
}
