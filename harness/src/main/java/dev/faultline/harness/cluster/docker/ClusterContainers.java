package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.Version;
import dev.faultline.checkers.input.SettingException;
import dev.faultline.harness.cluster.Addressing;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.capability.SharesFiles;
import dev.faultline.harness.cluster.container.NodeAccessMode;
import dev.faultline.harness.cluster.container.PublishedSsh;
import dev.faultline.harness.cluster.docker.ResourceRemover.Resource;
import dev.faultline.harness.cluster.fence.FenceReport;
import dev.faultline.harness.cluster.fence.HostAccess;
import dev.faultline.harness.cluster.fence.OutsideAccess;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.cluster.ssh.SshKey;
import dev.faultline.harness.cluster.ssh.SshShell;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.time.Clock;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The Docker resources of one cluster: a network, and for each node its container and its Toxiproxy. */
final class ClusterContainers {
    /** The host of a neighbour leaves port 22 to it. This one lies between the ports of the proxies and those of the tunnels. */
    static final int NEIGHBOUR_SSH_PORT = 32_005;

    private static final Duration LOOKUP_TIMEOUT = TimeoutScaling.seconds(60);
    private static final AtomicInteger CLUSTERS = new AtomicInteger();

    private final DockerClient client;
    private final Images images;
    private final boolean disks;
    private final Function<String, HostSettings> hosts;
    private final Map<String, String> labels;
    private final String prefix;
    private final List<Resource> containers = new CopyOnWriteArrayList<>();
    private final List<Resource> networks = new CopyOnWriteArrayList<>();
    private final List<Resource> volumes = new CopyOnWriteArrayList<>();
    private final Set<String> dialled = ConcurrentHashMap.newKeySet();
    private final GuestImages guestImages;
    private final RetiredContainers retired;
    private final AddressAllocator addresses;
    private final EngineFiles files;
    private final Optional<OutsideAccess> outside;
    private final boolean podman;
    private final HostAccess hostAccess;
    private final Optional<StackFence> fence;

    /** The connection to the {@link Gateway}; null if this machine reaches the nodes' own addresses. */
    private @Nullable SshShell tunnels;
    /** How often volumes were removed before the end; guarded by {@link #volumes}. */
    private int wipes;

    /**
     * Creates the network.
     *
     * @param disks whether nodes may mount file systems
     * @param hosts the system's host settings by node name
     * @param forced how to reach the nodes; empty to detect it
     * @param outside what the user's containers may reach; empty for a cluster without any, which has no fence
     */
    ClusterContainers(
            DockerClient client,
            Images images,
            OwnerLabel owner,
            String run,
            boolean disks,
            Function<String, HostSettings> hosts,
            Optional<NodeAccessMode> forced,
            Optional<OutsideAccess> outside) {
        this.client = client;
        this.images = images;
        this.disks = disks;
        this.hosts = hosts;
        this.labels = owner.labels(run);
        // The start time too: in containers, harnesses often have the same process id.
        String start = Long.toString(owner.start(), Character.MAX_RADIX);
        this.prefix = "faultline-%d-%s-%d".formatted(owner.pid(), start, CLUSTERS.incrementAndGet());
        this.guestImages = new GuestImages(client, prefix);
        this.retired = new RetiredContainers(client, this);
        this.outside = outside;
        this.hostAccess = new HostAccess(outside.orElse(OutsideAccess.UNFENCED));
        this.podman = outside.isPresent()
                && String.valueOf(client.versionCmd().exec().getComponents()).contains("Podman");
        BridgeNetwork network =
                BridgeNetwork.create(client, prefix, labels, hosts.apply("n1").addressing());
        networks.add(new Resource(network.id(), prefix));
        this.addresses = network.addresses();
        this.fence = outside.filter(granted -> !granted.all())
                .map(granted -> new StackFence(
                        new FenceRules(addresses.subnet(), gateway(), podman, granted), this::runUnfenced));
        this.files =
                new EngineFiles(client, images.node(), (name, command) -> make(nameOf(name), command), this::volume);
        if (forced.map(NodeAccessMode.PORTS::equals).orElseGet(() -> !NodeAccessMode.isHere(gateway()))) {
            startGateway(forced.isPresent());
        }
    }

    String gateway() {
        return addresses.gateway();
    }

    /** Assigns the address of a node. */
    String address(String node, int number) {
        return addresses.ofNode(number, hosts.apply(node).addressing());
    }

    NodeAccessMode access() {
        return tunnels == null ? NodeAccessMode.ADDRESSES : NodeAccessMode.PORTS;
    }

    SharesFiles files() {
        return files;
    }

    /** Some container runtimes attach this machine to a network when its first container starts, and need no gateway. */
    private void startGateway(boolean forced) {
        try {
            Gateway ssh = new Gateway(client, PublishedSsh.on(Engine.hostOf(client)));
            String id = start(nameOf(Gateway.NAME), ssh.container(images.node(), prefix, addresses));
            if (!forced && NodeAccessMode.isHere(gateway())) {
                remove(Gateway.NAME);
            } else {
                tunnels = ssh.connect(id, Clock.system(), this::direct);
            }
        } catch (DockerException e) {
            close();
            throw new ProviderException("the container engine cannot run a container: " + DockerErrorText.of(e), e);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    CgroupLimitSetter resources(GuestContainers guests) {
        return new CgroupLimitSetter(client, Clock.system(), this::nameOf, guests::on);
    }

    /** The name of the node's container. */
    String nameOf(String node) {
        return prefix + "-" + node;
    }

    /** Starts a node and its Toxiproxy without waiting for them, and returns how to reach the node. */
    Node.Way start(String name, String address, SshKey login, SshKey host) {
        startHost(name, hostCommand(name, hosts.apply(name), address), login, host);
        return way(address);
    }

    /** The same for the host of a neighbour, which has the neighbour's settings. Returns its address. */
    String startForNeighbour(String name, HostSettings settings, SshKey login, SshKey host) {
        String script = "sed -i 's/^Port 22$/Port %d/' /etc/ssh/sshd_config && exec /usr/local/bin/faultline-node";
        String address = addresses.ofNeighbour(settings.addressing());
        CreateContainerCmd command =
                hostCommand(name, settings, address).withEntrypoint("sh", "-c", script.formatted(NEIGHBOUR_SSH_PORT));
        startHost(name, command, login, host);
        return address;
    }

    private CreateContainerCmd hostCommand(String name, HostSettings settings, String address) {
        return onNetwork(NodePrivileges.on(prefix, disks), name, settings, address);
    }

    private CreateContainerCmd onNetwork(HostConfig config, String name, HostSettings wanted, String address) {
        HostSettings settings =
                fence.map(stack -> stack.settings(wanted, address)).orElse(wanted);
        return ContainerHostSettings.of(client.createContainerCmd(images.node()), config, name, settings)
                .withIpv4Address(address);
    }

    /** Fences a started host, if the cluster has a fence. The name is that of the user's container which will share its network. */
    void fence(String name, HostSettings settings, Shell shell) {
        fence.ifPresent(stack -> stack.install(name, settings, command -> shell.exec(Shell.PATIENCE, command)));
    }

    HostSettings settingsOf(String node) {
        return hosts.apply(node);
    }

    /** Empty if there is no fence. */
    private Optional<FenceHolder> createFenceHolder(Neighbour neighbour) {
        return fence.map(stack -> {
            HostSettings settings = neighbour.host();
            HostConfig config =
                    HostConfig.newHostConfig().withNetworkMode(prefix).withCapAdd(Capability.NET_ADMIN);
            String id = make(
                    nameOf("fence-of-" + neighbour.name()),
                    onNetwork(config, neighbour.name(), settings, addresses.ofNeighbour(settings.addressing()))
                            .withEntrypoint("sleep", "infinity"));
            return new FenceHolder(
                    client,
                    id,
                    () -> stack.install(neighbour.name(), settings, command -> exec(id, Shell.PATIENCE, command)));
        });
    }

    private String runUnfenced(HostSettings settings, List<String> command) {
        HostConfig config = HostConfig.newHostConfig().withNetworkMode(prefix);
        String name = "lookup-" + CLUSTERS.incrementAndGet();
        CreateContainerCmd create = ContainerHostSettings.of(
                        client.createContainerCmd(images.node()), config, name, settings)
                .withIpv4Address(addresses.ofNeighbour(Addressing.ANY))
                .withEntrypoint(command);
        return new OneOffContainer(client, Clock.system(), each -> make(nameOf(name), each))
                .run(create, LOOKUP_TIMEOUT)
                .out();
    }

    Optional<FenceReport> takeFenceReport() {
        return outside.map(granted -> fence.map(StackFence::take).orElseGet(FenceReport::opened));
    }

    /** Creates a container that has the user's settings, unless they reach this machine without a grant. */
    private String makeForUser(String name, CreateContainerCmd command) {
        HostConfig config = Objects.requireNonNull(command.getHostConfig());
        List<HostAccess.Need> needs = hostAccess.missingFor(config);
        if (!needs.isEmpty()) {
            throw new SettingException(OutsideAccess.KEY, "a container " + hostAccess.refusal(needs.get(0), needs));
        }
        String network = String.valueOf(config.getNetworkMode());
        if (podman && network.startsWith("container:")) {
            config.withUtSMode(network); // Docker passes on the host name with the network, but Podman does not.
        }
        return make(name, command);
    }

    private void startHost(String name, CreateContainerCmd command, SshKey login, SshKey host) {
        String node = startNode(
                nameOf(name),
                command.withExposedPorts(List.of())
                        .withEnv(
                                "FAULTLINE_AUTHORIZED_KEY=" + login.publicKey(),
                                "FAULTLINE_HOST_KEY=" + host.privateKey()));
        start(
                nameOf(name) + "-toxiproxy",
                client.createContainerCmd(images.toxiproxy())
                        .withHostConfig(HostConfig.newHostConfig()
                                .withNetworkMode("container:" + node)
                                .withPidMode("container:" + node)) // SocketReset may need to see the process.
                        .withUser(Integer.toString(ProxiedNetwork.PROXY_USER))
                        .withCmd("-host=0.0.0.0"));
    }

    /** How this machine reaches a running container. */
    Node.Way way(String address) {
        SshShell through = tunnels;
        if (through == null) {
            direct(address);
            return port -> InetSocketAddress.createUnresolved(address, port);
        }
        return port -> {
            InetSocketAddress entrance = through.tunnel(address, port);
            direct(entrance.getHostString() + ":" + entrance.getPort());
            return entrance;
        };
    }

    private void direct(String endpoint) {
        JvmProxyBypass.to(List.of(endpoint));
        dialled.add(endpoint);
    }

    /** Some container runtimes, especially rootless ones, refuse the extra privileges that a node needs. */
    private String startNode(String name, CreateContainerCmd command) {
        try {
            return start(name, command);
        } catch (DockerException e) {
            String rights = disks ? " with /dev/fuse and SYS_ADMIN, which disk faults need" : "";
            throw new ProviderException(
                    "the container engine cannot start " + name + rights + ": " + DockerErrorText.of(e), e);
        }
    }

    private String start(String name, CreateContainerCmd command) {
        String id = make(name, command);
        client.startContainerCmd(id).exec();
        return id;
    }

    private String make(String name, CreateContainerCmd command) {
        Map<String, String> all = new TreeMap<>(labels);
        List<String> adopted = volumes.stream()
                .map(Resource::id)
                .filter(id -> !id.startsWith(prefix))
                .toList();
        if (!adopted.isEmpty()) {
            all.put(OwnerLabel.VOLUMES_LABEL, String.join(",", adopted));
        }
        if (command.getLabels() != null) {
            command.getLabels().forEach(all::putIfAbsent);
        }
        String id = command.withName(name).withLabels(all).exec().getId();
        containers.add(new Resource(id, name));
        return id;
    }

    /** Starts a container of the node image that has these mounts and no network, and only waits for commands. Returns its ID. */
    String startIdle(String name, List<Mount> mounts) {
        return start(
                nameOf(name),
                client.createContainerCmd(images.node())
                        .withEntrypoint("sleep", "infinity")
                        .withHostConfig(HostConfig.newHostConfig()
                                .withNetworkMode("none")
                                .withMounts(mounts)));
    }

    GuestContainers guests(Clock clock) {
        GuestToolInstaller tools =
                new GuestToolInstaller(client, images.node(), command -> make(prefix + "-tools", command));
        return new GuestContainers(client, clock, tools, guestImages, retired, this::nameOf, this::makeForUser);
    }

    DockerClient client() {
        return client;
    }

    GuestImages guestImages() {
        return guestImages;
    }

    AuxiliaryContainers neighbours() {
        return new AuxiliaryContainers(
                client,
                guestImages::of,
                this::nameOf,
                this::makeForUser,
                this::createFenceHolder,
                prefix,
                addresses,
                retired);
    }

    Shell.Result exec(String container, Duration timeout, List<String> command) {
        return ContainerExec.run(client, container, timeout, command);
    }

    /** Returns Docker's name for a volume of this cluster, and creates the volume if necessary. */
    String volume(String name) {
        return volume(name, Map.of());
    }

    String volume(String name, Map<String, String> options) {
        synchronized (volumes) {
            for (Resource volume : volumes) {
                if (volume.name().equals(name)) {
                    return volume.id();
                }
            }
            // A volume that replaces a removed one gets a new name, so that callers do not assume it is populated.
            String full = prefix + "-" + name + (wipes == 0 ? "" : "." + wipes);
            client.createVolumeCmd()
                    .withName(full)
                    .withLabels(labels)
                    .withDriverOpts(options)
                    .exec();
            volumes.add(new Resource(full, name));
            return full;
        }
    }

    /** Has an anonymous volume removed with the cluster. The engine does not see to that once a container mounts it by its name. */
    void adoptVolume(String id) {
        synchronized (volumes) {
            if (volumes.stream().noneMatch(volume -> volume.id().equals(id))) {
                volumes.add(new Resource(id, id));
            }
        }
    }

    /** Makes the next request for this volume's name create an empty one. */
    void abandonVolume(String id) {
        synchronized (volumes) {
            wipes++;
            volumes.replaceAll(volume -> volume.id().equals(id) ? new Resource(id, id) : volume);
        }
    }

    void removeContainers(List<String> ids) {
        List<Resource> chosen = containers.stream()
                .filter(container -> ids.contains(container.id()))
                .toList();
        List<String> failures = ResourceRemover.remove(client, chosen, List.of());
        if (!failures.isEmpty()) {
            throw new ProviderException("could not be removed: " + String.join("; ", failures), null);
        }
        containers.removeAll(chosen);
    }

    /** Removes these containers of the cluster, and then each of its volumes that no container mounts. */
    void removeWithVolumes(List<String> ids) {
        removeContainers(ids);
        synchronized (volumes) {
            wipes++;
            volumes.removeIf(volume -> ResourceRemover.removeUnlessMounted(client, volume));
        }
    }

    /** Images by id and digest, engine, kernel and subnet. */
    Map<String, String> environment() {
        Version engine = client.versionCmd().exec();
        Map<String, String> facts = new TreeMap<>();
        describe(facts, "image.node", images.node());
        describe(facts, "image.toxiproxy", images.toxiproxy());
        facts.put("docker.engine", String.valueOf(engine.getVersion()));
        facts.put("docker.api", String.valueOf(engine.getApiVersion()));
        facts.put("kernel", String.valueOf(engine.getKernelVersion()));
        facts.put("architecture", String.valueOf(engine.getArch()));
        facts.put("subnet", addresses.subnet().toString());
        facts.put("nodes.reached.by", access().word());
        return facts;
    }

    private void describe(Map<String, String> facts, String key, String image) {
        InspectImageResponse inspected = client.inspectImageCmd(image).exec();
        facts.put(key, image);
        facts.put(key + ".id", String.valueOf(inspected.getId()));
        facts.put(key + ".content", GuestImages.content(inspected));
        Collection<String> digests = inspected.getRepoDigests() == null ? List.of() : inspected.getRepoDigests();
        digests.stream().findFirst().ifPresent(digest -> facts.put(key + ".digest", digest));
    }

    /** Removes the containers of the node with this name. */
    void remove(String name) {
        List<Resource> ofNode = containers.stream()
                .filter(container -> container.name().equals(nameOf(name))
                        || container.name().startsWith(nameOf(name) + "-"))
                .toList();
        ResourceRemover.remove(client, ofNode, List.of());
        containers.removeAll(ofNode);
    }

    /**
     * Removes everything; may be called again, to try again.
     *
     * @throws ProviderException naming what could not be removed
     */
    void close() {
        if (tunnels != null) {
            tunnels.close();
        }
        List<String> failures = new ArrayList<>(ResourceRemover.remove(
                client, new ArrayList<>(containers), new ArrayList<>(networks), new ArrayList<>(volumes)));
        failures.addAll(ResourceRemover.untag(client, guestImages.tags()));
        if (!failures.isEmpty()) {
            throw new ProviderException("could not be removed: " + String.join("; ", failures), null);
        }
        containers.clear();
        networks.clear();
        volumes.clear();
        JvmProxyBypass.forget(dialled);
    }
}
