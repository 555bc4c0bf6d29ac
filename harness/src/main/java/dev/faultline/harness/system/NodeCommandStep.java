package dev.faultline.harness.system;

import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.docker.Guests;
import java.time.Duration;
import java.util.List;

/** A step that runs a command in the node's application container, or on the node if it has none. */
record NodeCommandStep(ActionCommandTemplate line) implements Action.Step {
    @Override
    public String run(Node node, Cluster cluster, Duration timeout) {
        List<String> command = line.on(node, port -> node.address() + ":" + port);
        return ActionCommandTemplate.outcome(
                cluster instanceof Guests guests && (guests.running(node).isPresent() || guests.ended(node))
                        ? guests.exec(node, timeout, command)
                        : node.shell().exec(timeout, command),
                timeout);
    }
}
