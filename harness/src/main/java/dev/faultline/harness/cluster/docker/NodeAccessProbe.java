package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.HostConfig;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.docker.ResourceRemover.Resource;
import dev.faultline.harness.internal.TimeoutScaling;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Starts a test container to detect how this machine can reach a network on which it has no address yet. */
record NodeAccessProbe(DockerClient client, Images images, Map<String, String> labels, Clock clock) {
    private static final int API_PORT = 8474;
    /** Some virtual machines look for new ports only every few seconds, and forward none before. */
    private static final Duration TIMEOUT = TimeoutScaling.seconds(20);

    private static final int ANSWER_MILLIS_MAX = 5_000;
    private static final Duration POLL = Duration.ofMillis(50);

    /**
     * Some container runtimes attach this machine to a network only when its first container starts. Others never do,
     * and then a published port must respond.
     *
     * @throws ProviderException if the published port does not respond either
     */
    NodeAccessMode on(String network, String gateway) {
        PublishedPorts ports = new PublishedPorts(new TreeMap<>(Map.of(API_PORT, API_PORT)));
        String name = network + "-trial";
        String id = client.createContainerCmd(images.toxiproxy())
                .withName(name)
                .withLabels(labels)
                .withHostConfig(
                        HostConfig.newHostConfig().withNetworkMode(network).withPortBindings(ports.bindings()))
                .withExposedPorts(ports.exposed())
                .withCmd("-host=0.0.0.0")
                .exec()
                .getId();
        try {
            client.startContainerCmd(id).exec();
            if (NodeAccessMode.isHere(gateway)) {
                return NodeAccessMode.ADDRESSES;
            }
            requireAnswer(ports.to(client, id, clock));
            return NodeAccessMode.PORTS;
        } finally {
            ResourceRemover.remove(client, List.of(new Resource(id, name)), List.of());
        }
    }

    /** Requires a reply, because a port forwarder accepts connections even if nothing listens behind it. */
    private void requireAnswer(Node.Way way) {
        InetSocketAddress published = way.to(API_PORT);
        if (!Await.until(clock, TIMEOUT, POLL, () -> answers(published))) {
            throw new ProviderException(
                    "neither the addresses of containers nor their published ports can be reached from here: if Faultline runs in"
                            + " a container itself, start that container with --network host",
                    null);
        }
    }

    private boolean answers(InetSocketAddress published) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.setSoTimeout(ANSWER_MILLIS_MAX);
            socket.connect(new InetSocketAddress(published.getHostString(), published.getPort()), ANSWER_MILLIS_MAX);
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() >= 0;
        } catch (IOException notYet) {
            return false;
        }
    }
}
