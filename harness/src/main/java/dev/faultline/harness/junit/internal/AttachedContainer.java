package dev.faultline.harness.junit.internal;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.LogContainerCmd;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.docker.Images;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.cluster.ssh.SshKey;
import dev.faultline.harness.cluster.ssh.SshShell;
import dev.faultline.harness.internal.TimeoutScaling;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;

/**
 * A running container as a node. The node image and Toxiproxy run in its network and PID namespaces, so the kernel ends
 * them with the container, and Docker then removes them.
 */
record AttachedContainer(GenericContainer<?> container, InspectContainerResponse info, Node node, SshShell shell) {
    static final String LOOPBACK = "127.0.0.1";
    private static final int SSH_PORT = 22;
    private static final Duration BOOT_TIMEOUT = TimeoutScaling.seconds(30);
    private static final Duration PING_TIMEOUT = TimeoutScaling.seconds(2);
    private static final String NOT_LOOPBACK = "not ( src 127.0.0.0/8 or src [::1] )";

    static AttachedContainer to(GenericContainer<?> container, String node, String name, Images images) {
        InspectContainerResponse info = container.getCurrentContainerInfo();
        if (!Boolean.TRUE.equals(info.getState().getRunning())) {
            throw new IllegalStateException("it has exited");
        }
        Map<String, ContainerNetwork> networks = info.getNetworkSettings().getNetworks();
        // The network mode is a network's name or its ID.
        String mode = String.valueOf(info.getHostConfig().getNetworkMode());
        ContainerNetwork network = networks.values().stream()
                .filter(each -> mode.equals(each.getNetworkID()))
                .findFirst()
                .orElse(networks.getOrDefault(mode, networks.values().iterator().next()));
        SshKey login = SshKey.fresh("faultline-client");
        SshKey host = SshKey.fresh("faultline-" + node);

        String address = Objects.requireNonNull(network.getIpAddress());
        Map<Integer, Integer> published = published(info);
        // A test that runs in a container itself cannot reach the loopback ports of Docker's host.
        Node.Way way = usesLoopback(container.getHost(), address)
                ? port -> InetSocketAddress.createUnresolved(LOOPBACK, Objects.requireNonNull(published.get(port)))
                : port -> InetSocketAddress.createUnresolved(address, port);
        startTools(container.getDockerClient(), info.getId(), images, login, host);
        InetSocketAddress sshd = way.to(SSH_PORT);
        SshShell shell = new SshShell(
                name, sshd.getHostString(), sshd.getPort(), "root", login, host.publicKey(), Clock.system());
        shell.awaitReachable(BOOT_TIMEOUT);
        shell.script("naming the container", "echo " + info.getId() + " > /run/faultline/guest")
                .orThrow();
        List<Integer> ports = published.keySet().stream()
                .filter(port -> !ProxiedNetwork.TAKEN.contains(port))
                .toList();
        Topology.Member member = new Topology.Member(node, name, name, null, new Ports(ports, ports));
        return new AttachedContainer(container, info, new Node(node, address, shell, way, member), shell);
    }

    private static void startTools(DockerClient docker, String id, Images images, SshKey login, SshKey host) {
        Supplier<HostConfig> sidecar = () -> HostConfig.newHostConfig()
                .withNetworkMode("container:" + id)
                .withPidMode("container:" + id)
                .withAutoRemove(true);
        CreateContainerCmd tools = docker.createContainerCmd(images.node())
                .withEnv("FAULTLINE_AUTHORIZED_KEY=" + login.publicKey(), "FAULTLINE_HOST_KEY=" + host.privateKey())
                .withHostConfig(sidecar.get()
                        .withCapAdd(Capability.NET_ADMIN, Capability.SYS_PTRACE)
                        .withSecurityOpts(List.of("apparmor=unconfined")));
        CreateContainerCmd proxy = docker.createContainerCmd(images.toxiproxy())
                .withUser(Integer.toString(ProxiedNetwork.PROXY_USER))
                .withCmd("-host=0.0.0.0")
                .withHostConfig(sidecar.get());
        // A command prints its environment with the key, so it must not become the name of a thread.
        List<CreateContainerCmd> commands = List.of(tools, proxy);
        AllAtOnce.each(
                List.of(0, 1),
                i -> docker.startContainerCmd(commands.get(i)
                                .withLabels(Map.of("dev.faultline.beside", id))
                                .exec()
                                .getId())
                        .exec());
    }

    /** The host's port for each published TCP port of the container. */
    private static Map<Integer, Integer> published(InspectContainerResponse info) {
        Map<Integer, Integer> ports = new TreeMap<>();
        info.getNetworkSettings().getPorts().getBindings().forEach((port, bindings) -> {
            if (port.getProtocol() == InternetProtocol.TCP && bindings != null && bindings.length > 0) {
                ports.put(port.getPort(), Integer.valueOf(bindings[0].getHostPortSpec()));
            }
        });
        return ports;
    }

    /** The tools are published only on the loopback of Docker's host, because Toxiproxy's API has no authentication. */
    private static boolean usesLoopback(String dockerHost, String container) {
        try {
            InetAddress host = InetAddress.getByName(dockerHost);
            boolean local = host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
            if (!local && !InetAddress.getByName(container).isReachable((int) PING_TIMEOUT.toMillis())) {
                throw new IllegalStateException("Testcontainers reaches it through " + dockerHost
                        + ", which is another machine, and its own address " + container
                        + " does not answer; run the test on Docker's host, or set TESTCONTAINERS_HOST_OVERRIDE=localhost"
                        + " if its ports are forwarded");
            }
            return local;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Topology.Member member() {
        return Objects.requireNonNull(node.member());
    }

    ContainerInit keeper() {
        return new ContainerInit(shell);
    }

    boolean isRunning() {
        return info.getId().equals(container.getContainerId()) && container.isRunning();
    }

    String stopSignal() {
        Object signal = info.getRawValues().get("Config") instanceof Map<?, ?> config ? config.get("StopSignal") : null;
        return signal instanceof String text && !text.isEmpty() ? text.replaceFirst("^SIG", "") : "TERM";
    }

    LogContainerCmd log() {
        return container.getDockerClient().logContainerCmd(info.getId());
    }

    /** A filter of {@code ss} for the published ports. No socket has port 0. */
    String portFilter() {
        return member().ports().client().stream()
                .map(port -> " or sport = :" + port)
                .collect(Collectors.joining("", "( sport = :0", " )"));
    }

    /** The published ports on which the program listens. From outside, they all seem open while it is dead. */
    Set<String> openPorts() {
        return listening(portFilter() + " and " + NOT_LOOPBACK).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The ports that other containers can connect to. They need not be published, as with Kafka's inner listeners. */
    List<Integer> peerPorts() {
        return listening(NOT_LOOPBACK)
                .map(Integer::valueOf)
                .filter(port -> !ProxiedNetwork.TAKEN.contains(port))
                .toList();
    }

    private Stream<String> listening(String filter) {
        return shell.exec("ss", "-Hltne", filter)
                .orThrow()
                .lines()
                .filter(line -> !line.contains(" uid:" + ProxiedNetwork.PROXY_USER + " "))
                .map(line -> line.split("\\s+", -1)[3].replaceFirst(".*:", ""));
    }

    /** By node, the addresses that these containers have now on all their networks. */
    static Map<String, List<String>> addresses(List<AttachedContainer> running) {
        return running.stream().collect(Collectors.toMap(each -> each.node.name(), AttachedContainer::addresses));
    }

    private List<String> addresses() {
        return container.getCurrentContainerInfo().getNetworkSettings().getNetworks().values().stream()
                .flatMap(network -> Stream.of(network.getIpAddress(), network.getGlobalIPv6Address()))
                .filter(address -> address != null && !address.isEmpty())
                .toList();
    }

    /** The addresses of the clients whose connections pass no proxy. */
    List<String> bypasses(List<String> peers) {
        String others = peers.stream()
                .map(peer -> " or dst " + (peer.contains(":") ? "[" + peer + "]" : peer))
                .collect(Collectors.joining());
        String filter = portFilter() + " and not ( dst 127.0.0.0/8 or dst [::1]" + others + " )";
        // A module may have connected while it set the container up, and its pool would keep that connection.
        shell.exec("ss", "-K", "-Htn", "state", "established", filter);
        return shell.exec("ss", "-Htn", "state", "established", filter)
                .orThrow()
                .lines()
                .map(line -> line.strip().replaceFirst(".*\\s", ""))
                .toList();
    }
}
