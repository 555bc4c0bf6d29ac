package dev.faultline.harness.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.faultline.harness.cluster.Cluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Containerized.class)
class SweepIT {

    @Test
    void the_sweep_takes_what_a_dead_owner_left_and_leaves_the_living_alone(Cluster shared)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sleep", "600").start();
        OwnerLabel other = OwnerLabel.of(process.pid());
        try (Cluster left = Containerized.provider().provideFor(other, "left-behind", 1, Containerized.PORTS)) {
            Guests.of(left).start(left.node("n1"), Containerized::nodeImage);
            String prefix = "faultline-" + process.pid() + "-";
            assertThat(Sweep.run()).as("while the owner lives").noneMatch(name -> name.startsWith(prefix));
            assertThat(remaining("left-behind")).isEqualTo(6);

            process.destroyForcibly().waitFor();
            assertThat(Sweep.run())
                    .filteredOn(name -> name.startsWith(prefix))
                    .as("a node, its proxy, its guest, the guest's helper, what the guest borrows, and a network")
                    .hasSize(6);
            assertThat(remaining("left-behind")).isZero();
            assertThat(left.nodes()).hasSize(1);
        }
        assertThat(shared.node("n1").shell().exec("true").ok()).isTrue();
    }

    private static int remaining(String run) {
        DockerClient client = Engine.client();
        List<String> label = List.of(OwnerLabel.RUN_LABEL + "=" + run);
        return client.listContainersCmd()
                        .withShowAll(true)
                        .withLabelFilter(label)
                        .exec()
                        .size()
                + client.listNetworksCmd().withFilter("label", label).exec().size();
    }
}
