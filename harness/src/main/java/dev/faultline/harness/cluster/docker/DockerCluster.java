package dev.faultline.harness.cluster.docker;

import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.HostSettings;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Ports;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Resources;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.Topology;
import dev.faultline.harness.cluster.capability.AddsNumberedSpares;
import dev.faultline.harness.cluster.capability.DeclaresRestartPolicies;
import dev.faultline.harness.cluster.capability.HasContainerData;
import dev.faultline.harness.cluster.capability.HasPidNamespaces;
import dev.faultline.harness.cluster.capability.ProxiesAuxiliaries;
import dev.faultline.harness.cluster.capability.SharesFiles;
import dev.faultline.harness.cluster.container.NamedImage;
import dev.faultline.harness.cluster.container.NodeAccessMode;
import dev.faultline.harness.cluster.fence.FenceReport;
import dev.faultline.harness.cluster.fence.HasFence;
import dev.faultline.harness.cluster.proxy.KernelClock;
import dev.faultline.harness.cluster.proxy.ProxiedNetwork;
import dev.faultline.harness.cluster.ssh.SshKey;
import dev.faultline.harness.cluster.ssh.SshShell;
import dev.faultline.harness.net.Network;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of containers. Node containers are never stopped or restarted, as they would lose their firewall rules. */
final class DockerCluster
        implements Cluster,
                Guests,
                AddsNumberedSpares,
                DeclaresRestartPolicies,
                HasContainerData,
                HasFence,
                HasPidNamespaces,
                ProxiesAuxiliaries,
                SharesFiles {
    private static final String HOST_OF = "host-of-";

    private static final int SSH_PORT = 22;
    /** A node is up in a fraction of a second; on a machine under load it may take longer. */
    private static final Duration BOOT_TIMEOUT = TimeoutScaling.seconds(30);

    private final ClusterContainers containers;
    private final Function<String, Optional<Topology.Member>> members;
    private final Clock clock;
    private final KernelClock kernelClock;
    private final SshKey client = SshKey.fresh("faultline-client");
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final List<Node> spares = new CopyOnWriteArrayList<>();
    private final List<SshShell> shells = new CopyOnWriteArrayList<>();
    private final TestedImages testedImages;
    private final ProxiedNetwork network;
    private final GuestContainers guests;
    private final Resources resources;
    private final AuxiliaryContainers neighbours;
    private int numbersGiven;

    private DockerCluster(
            ClusterContainers containers,
            int count,
            Ports ports,
            Function<String, Optional<Topology.Member>> members,
            Clock clock) {
        this.containers = containers;
        this.members = members;
        this.testedImages = new TestedImages(containers.guestImages());
        this.clock = clock;
        this.kernelClock = new KernelClock(clock);
        this.guests = containers.guests(clock);
        this.resources = containers.resources(guests);
        this.neighbours = containers.neighbours();
        List<Integer> numbers = IntStream.rangeClosed(1, count).boxed().toList();
        this.numbersGiven = count;
        nodes.addAll(AllAtOnce.map(numbers, this::start));
        this.network = ProxiedNetwork.install(nodes, clientAddress(nodes.get(0)), ports, kernelClock);
        network.refuseForClosedPorts();
        if (!KernelClock.isShared(nodes.get(0))) {
            kernelClock.compare(nodes.get(0));
        }
    }

    /** Connections come from the engine's bridge, unless they pass the {@link Gateway} or are routed to a remote engine. */
    private String clientAddress(Node node) {
        return containers.access() == NodeAccessMode.ADDRESSES && NodeAccessMode.isHere(containers.gateway())
                ? containers.gateway()
                : node.shell().exec("printenv", "SSH_CONNECTION").orThrow().split(" ", 2)[0];
    }

    static DockerCluster of(
            ClusterContainers containers,
            int count,
            Ports ports,
            Function<String, Optional<Topology.Member>> members,
            Clock clock) {
        return new DockerCluster(containers, count, ports, members, clock);
    }

    private Node start(int number) {
        String name = nameOf(number);
        String address = containers.address(name, number);
        SshKey host = SshKey.fresh("faultline-" + name);
        Optional<Topology.Member> member = members.apply(name);
        Node.Way way = containers.start(name, address, client, host);
        SshShell shell = login(name, way.to(SSH_PORT), host);
        containers.fence(member.map(Topology.Member::name).orElse(name), containers.settingsOf(name), shell);
        return new Node(name, address, shell, way, member.orElse(null));
    }

    private SshShell login(String name, InetSocketAddress sshd, SshKey host) {
        SshShell shell =
                new SshShell(name, sshd.getHostString(), sshd.getPort(), "root", client, host.publicKey(), clock);
        shells.add(shell);
        shell.awaitReachable(BOOT_TIMEOUT);
        return shell;
    }

    @Override
    public Optional<Node> hostFor(String container, String image, HostSettings settings, List<Integer> ports) {
        List<Integer> used = Stream.concat(
                        ports.stream(),
                        ReservedPortAndUserCheck.exposedPorts(
                                containers.guestImages().of(image).getConfig()))
                .filter(port -> port != SSH_PORT)
                .toList();
        if (used.stream().anyMatch(ProxiedNetwork.TAKEN::contains)) {
            return Optional.empty();
        }
        String name = HOST_OF + container;
        SshKey key = SshKey.fresh("faultline-" + name);
        String address = containers.startForNeighbour(name, settings, client, key);
        Node.Way way = containers.way(address);
        Node host = new Node(name, address, login(name, way.to(ClusterContainers.NEIGHBOUR_SSH_PORT), key), way);
        containers.fence(container, settings, host.shell());
        network.addAuxiliary(host, used);
        neighbours.placeOn(container, name);
        return Optional.of(host);
    }

    @Override
    public Shell.Result execInContainerOn(Node host, Duration timeout, List<String> command) {
        return containers.exec(neighbours.id(host.name().substring(HOST_OF.length())), timeout, command);
    }

    @Override
    public Optional<FenceReport> takeFenceReport() {
        return containers.takeFenceReport();
    }

    private static String nameOf(int number) {
        return "n" + number;
    }

    @Override
    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    @Override
    public Network network() {
        return network;
    }

    @Override
    public Resources resources() {
        return resources;
    }

    @Override
    public void start(Node node, Guest guest, Terms terms) {
        guests.start(node, guest, terms, this);
        testedImages.note(node.name(), guest.image(), NamedImage.of(guest, guest.image()));
    }

    @Override
    public Shell.Result runBeforeStart(Node node, Guest guest, Terms terms, Duration timeout, List<String> command) {
        return guests.runBeforeStart(node, guest, terms, this, timeout, command);
    }

    @Override
    public ContainerReplacer replacer() {
        return new ContainerReplacer(containers.client(), this, guests, neighbours, testedImages);
    }

    @Override
    public SavedData saveData() {
        return SavedStack.of(this, containers, guests, neighbours);
    }

    @Override
    public void removeWithVolumes() {
        List<String> removed = new ArrayList<>(neighbours.forgetEnded());
        removed.addAll(guests.forgetAll());
        containers.removeWithVolumes(removed);
    }

    @Override
    public Optional<Running> running(Node node) {
        return guests.running(node);
    }

    @Override
    public Optional<GuestCheck> check(Node node) {
        return guests.check(node);
    }

    @Override
    public Optional<String> checkFailure(Node node) {
        return guests.checkIfDue(node, () -> Guests.super.checkFailure(node));
    }

    @Override
    public boolean hasNamespace(Node node) {
        return guests.on(node.name()).isPresent();
    }

    @Override
    public void awaitStart(Node node) {
        guests.awaitStart(node);
    }

    @Override
    public Optional<Duration> gracePeriod(Node node) {
        return guests.gracePeriod(node);
    }

    @Override
    public boolean ended(Node node) {
        return exitCode(node).isPresent();
    }

    @Override
    public OptionalInt exitCode(Node node) {
        return guests.exitCode(node);
    }

    @Override
    public Optional<Instant> exitTime(Node node) {
        return guests.exitTime(node);
    }

    @Override
    public boolean hasRestartPolicy(Node node) {
        return guests.restartPolicy(node).isPresent();
    }

    @Override
    public boolean allowsRestart(Node node, int restarts) {
        return guests.allowsRestart(node, restarts);
    }

    @Override
    public String stopSignal(Node node) {
        return guests.stopSignal(node);
    }

    @Override
    public void copyLog(Node node, int lines, OutputStream to) throws IOException {
        guests.copyLog(node, lines, to);
    }

    @Override
    public Optional<InputStream> exportData(Node node) {
        return guests.exportData(node);
    }

    @Override
    public String startScript(Node node, List<Integer> ports) {
        return guests.startScript(node, ports);
    }

    @Override
    public Runnable followLog(Node node, Consumer<String> lines) {
        return guests.followLog(node, lines);
    }

    @Override
    public Shell.Result exec(Node node, Duration timeout, List<String> command) {
        String guest = guests.on(node.name()).orElseThrow(() -> new ProviderException(node + " runs no image", null));
        return containers.exec(guest, timeout, command);
    }

    @Override
    public void start(Neighbour neighbour) {
        neighbours.start(neighbour, this);
        testedImages.note(neighbour.name(), neighbour.image(), NamedImage.of(neighbour, neighbour.image()));
    }

    @Override
    public InetSocketAddress start(Neighbour neighbour, int port) {
        neighbours.start(neighbour, this);
        return fromHere(neighbour.name(), port)
                .orElseThrow(
                        () -> new ProviderException(neighbour.name() + " has exited: " + lastWords(neighbour), null));
    }

    @Override
    public Optional<InetSocketAddress> fromHere(String neighbour, int port) {
        return address(neighbour).map(address -> containers.way(address).to(port));
    }

    @Override
    public Optional<String> address(String neighbour) {
        return neighbours.address(neighbour);
    }

    @Override
    public Shell.Result exec(Neighbour neighbour, Duration timeout, List<String> command) {
        return containers.exec(neighbours.id(neighbour.name()), timeout, command);
    }

    @Override
    public Optional<GuestCheck> check(Neighbour neighbour) {
        return neighbours.check(neighbour);
    }

    @Override
    public OptionalInt exit(Neighbour neighbour) {
        return neighbours.exit(neighbour);
    }

    @Override
    public String lastWords(Neighbour neighbour) {
        return lastLines(neighbour).stream().reduce((before, line) -> line).orElse("it printed nothing");
    }

    @Override
    public List<String> lastLines(Neighbour neighbour) {
        return neighbours.lastLines(neighbour);
    }

    @Override
    public List<String> neighbours() {
        return neighbours.names();
    }

    @Override
    public void copyLog(String neighbour, int lines, OutputStream to) throws IOException {
        neighbours.copyLog(neighbour, lines, to);
    }

    @Override
    public String volume(String name) {
        return containers.volume(name);
    }

    @Override
    public String volume(String name, Map<String, String> options) {
        return containers.volume(name, options);
    }

    @Override
    public String pathOnEngine(Path source, Copier copier) {
        return containers.files().pathOnEngine(source, copier);
    }

    @Override
    public synchronized Node addNode() {
        Optional<Node> retired =
                spares.stream().filter(spare -> !nodes.contains(spare)).findFirst();
        if (retired.isPresent()) {
            nodes.add(retired.get());
            return retired.get();
        }
        // Do not reuse the number of a node that failed to start, because the other nodes may already know its name.
        return addNode(++numbersGiven);
    }

    @Override
    public synchronized Node addNode(int number) {
        for (Node spare : spares) {
            if (spare.name().equals(nameOf(number))) {
                nodes.add(spare);
                return spare;
            }
        }
        try {
            Node node = start(number);
            network.join(node);
            spares.add(node);
            nodes.add(node);
            return node;
        } catch (RuntimeException e) {
            containers.remove(nameOf(number));
            throw e;
        }
    }

    @Override
    public List<Node> spares() {
        return List.copyOf(spares);
    }

    @Override
    public synchronized void retire(Node spare) {
        if (!spares.contains(spare)) {
            throw new IllegalArgumentException(spare + " is not a spare node");
        }
        nodes.remove(spare);
    }

    /** The times of probes and samplers are those of the nodes' kernel. */
    @Override
    public Clock clock(Clock machine) {
        return kernelClock;
    }

    @Override
    public String standing() {
        return "up behind Toxiproxy"
                + (containers.access() == NodeAccessMode.PORTS ? ", reached through an SSH gateway" : "");
    }

    @Override
    public String shellCommand(Node node) {
        return "docker exec -it " + containers.nameOf(node.name()) + " bash";
    }

    @Override
    public Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>(containers.environment());
        environment.putAll(testedImages.facts());
        return environment;
    }

    @Override
    public void close() {
        shells.forEach(SshShell::close);
        containers.close();
    }
}
