package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.ExecCreateCmd;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import java.util.List;
import java.util.function.UnaryOperator;

/** An unmodified container image to run on nodes. */
public interface Guest {

    /** The image's name or id. It is pulled if it is not present. */
    String image();

    /** Overrides settings of the image. The node's network and process settings are applied afterwards. */
    default void configure(CreateContainerCmd command, Node node, Cluster cluster) {}

    /** Copies files into the container after it is created and before it starts. */
    default void fill(DockerClient client, String container) {}

    /**
     * The commands to run in the container after its first start, when each must exit with code 0. Unless it has a
     * restart policy, they also run after later starts.
     */
    default List<UnaryOperator<ExecCreateCmd>> postStart() {
        return List.of();
    }
}
