package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import dev.faultline.checkers.internal.BadInputException;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.internal.TimeoutScaling;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The published ports of a node. They bind only to loopback, so that other machines cannot reach its SSH or Toxiproxy.
 *
 * @param inside maps each port that callers request to the container port that serves it
 */
record PublishedPorts(SortedMap<Integer, Integer> inside) {
    static final String LOOPBACK = "127.0.0.1";

    PublishedPorts {
        inside = new TreeMap<>(inside);
    }

    List<ExposedPort> exposed() {
        return inside.values().stream().distinct().map(ExposedPort::tcp).toList();
    }

    /** Docker chooses free host ports. */
    List<PortBinding> bindings() {
        return exposed().stream()
                .map(port -> new PortBinding(Binding.bindIp(LOOPBACK), port))
                .toList();
    }

    /** Waits for the published ports of a container. Docker Desktop assigns them some time after the start. */
    Node.Way to(DockerClient client, String container, Clock clock) {
        Map<Integer, Integer> outside = new HashMap<>();
        Await.until(clock, TimeoutScaling.seconds(20), Duration.ofMillis(50), () -> {
            InspectContainerResponse state =
                    client.inspectContainerCmd(container).exec();
            inside.forEach((dialled, port) -> hostPort(state, port).ifPresent(found -> outside.put(dialled, found)));
            return outside.size() == inside.size()
                    || (state.getState() != null
                            && Boolean.FALSE.equals(state.getState().getRunning()));
        });
        inside.forEach((dialled, port) -> {
            if (!outside.containsKey(dialled)) {
                throw new ProviderException("the engine has not published port " + port + " of a node", null);
            }
        });
        return port -> {
            Integer published = outside.get(port);
            if (published == null) {
                throw new BadInputException("port " + port
                        + " of a node is not among the ports that the system declares " + inside.keySet());
            }
            return InetSocketAddress.createUnresolved(LOOPBACK, published);
        };
    }

    private static Optional<Integer> hostPort(InspectContainerResponse container, int port) {
        return Optional.ofNullable(container.getNetworkSettings().getPorts())
                .map(ports -> ports.getBindings().get(ExposedPort.tcp(port)))
                .stream()
                .flatMap(Arrays::stream)
                .map(Binding::getHostPortSpec)
                .filter(number -> number != null && number.matches("[1-9]\\d*"))
                .map(Integer::valueOf)
                .findFirst();
    }
}
