package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.RestartPolicy;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.container.ContainerLogReader;
import dev.faultline.harness.cluster.container.FollowedLog;
import dev.faultline.harness.cluster.container.NamedImage;
import dev.faultline.harness.support.TimeoutScaling;
import dev.faultline.harness.time.Await;
import dev.faultline.harness.time.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Manages the application containers (guests) of a cluster. Each joins the network of its node's container. */
final class GuestContainers {
    private static final Duration EXIT_TIMEOUT = TimeoutScaling.seconds(10);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration DEFAULT_GRACE_PERIOD = Duration.ofSeconds(10);

    private final DockerClient client;
    private final Clock clock;
    private final GuestToolInstaller tools;
    private final GuestImages images;
    private final RetiredContainers retired;

    /** The name of a node's container. */
    private final UnaryOperator<String> containerOf;

    /** Creates a named container that is removed with the cluster, and returns its ID. */
    private final BiFunction<String, CreateContainerCmd, String> factory;

    private final Map<String, CreatedContainer> created = new ConcurrentHashMap<>();
    private final Map<String, FollowedLog> followed = new ConcurrentHashMap<>();

    /** By node, the variables that take the place of the declared ones. */
    private final Map<String, Map<String, String>> overrides = new ConcurrentHashMap<>();

    /**
     * An application container.
     *
     * @param helper the container of its {@link ProcessAccessSidecar}
     * @param disk its fault-injecting disk, if it has one
     * @param filled whether the image's initial data has been copied to that disk
     * @param started whether it has been started before
     * @param check its health check, if it has one
     * @param checksApart the least time from a start or a passed check to the next check
     * @param checkedAt the time of that start or check
     * @param policy the declared restart policy, which is withheld from Docker
     */
    private record CreatedContainer(
            String id,
            String helper,
            Guest guest,
            Guests.Terms terms,
            Optional<GuestDiskMounter> disk,
            AtomicBoolean filled,
            AtomicBoolean started,
            Optional<GuestCheck> check,
            Duration checksApart,
            AtomicLong checkedAt,
            Optional<RestartPolicy> policy) {}

    GuestContainers(
            DockerClient client,
            Clock clock,
            GuestToolInstaller tools,
            GuestImages images,
            RetiredContainers retired,
            UnaryOperator<String> containerOf,
            BiFunction<String, CreateContainerCmd, String> factory) {
        this.client = client;
        this.clock = clock;
        this.tools = tools;
        this.images = images;
        this.retired = retired;
        this.containerOf = containerOf;
        this.factory = factory;
    }

    /** The container of the guest on a node; empty when there is none. */
    Optional<String> on(String node) {
        return Optional.ofNullable(created.get(node)).map(CreatedContainer::id);
    }

    void start(Node node, Guest guest, Guests.Terms terms, Cluster cluster) {
        try {
            CreatedContainer container =
                    created.computeIfAbsent(node.name(), name -> make(node, guest, terms, cluster));
            // Docker notices an exit slightly later than the node, and does not start the container until then.
            Await.until(clock, EXIT_TIMEOUT, POLL, () -> !isRunning(container.id()) && !isRunning(container.helper()));
            synchronized (container) {
                if (!on(node.name()).equals(Optional.of(container.id()))) {
                    throw new ProviderException("the container on " + node + " was replaced during its start", null);
                }
                client.startContainerCmd(container.id()).exec();
                container.checkedAt().set(clock.nanos());
                Optional.ofNullable(followed.get(node.name())).ifPresent(log -> log.restarted(container.id()));
                startHelper(node, container);
            }
            container.disk().ifPresent(disk -> put(disk, node, container));
            if (!container.started().getAndSet(true)) {
                ContainerExec.postStart(client, container.id(), node.toString(), guest.postStart());
            } else if (container.policy().isEmpty() && !guest.postStart().isEmpty()) {
                // Only Compose would start such a container again, and it runs the hooks. A restart policy does not.
                ContainerExec.postRestart(client, container.id(), node.toString(), guest.postStart());
            }
        } catch (DockerException e) {
            throw new ProviderException(
                    NamedImage.of(guest, guest.image()) + " does not start on " + node + ": " + DockerErrorText.of(e),
                    e);
        }
    }

    /** The application may exit at any moment. That is no failure of the helper, and callers report it with its log. */
    private void startHelper(Node node, CreatedContainer container) {
        String failure = "it does not answer";
        try {
            client.startContainerCmd(container.helper()).exec();
        } catch (DockerException e) {
            failure = DockerErrorText.of(e);
        }
        if (!Await.until(
                clock, EXIT_TIMEOUT, POLL, () -> ProcessAccessSidecar.attach(node) || !isRunning(container.id()))) {
            throw new ProviderException(
                    "the helper for the processes on " + node + " does not start: " + failure, null);
        }
    }

    /** Creates the successor of a container that does not run. */
    void replace(Node node, Guest guest, ContainerReplacer.Data data, Cluster cluster) {
        CreatedContainer old = created.get(node.name());
        if (old == null) {
            throw new ProviderException(node + " has no container to replace", null);
        }
        synchronized (old) {
            retired.retire(placeOf(node.name()), old.id(), data);
            retired.discard(old.helper());
            boolean keepsData = data == ContainerReplacer.Data.KEPT;
            if (!keepsData && old.disk().isPresent()) {
                GuestDiskMounter.empty(node);
            }
            CreatedContainer next = make(node, guest, old.terms(), cluster);
            next.filled().set(keepsData && old.filled().get());
            created.put(node.name(), next);
        }
    }

    void overrideVariables(Node node, Map<String, String> variables) {
        overrides.put(node.name(), Map.copyOf(variables));
    }

    Map<String, String> overriddenVariables(Node node) {
        return overrides.getOrDefault(node.name(), Map.of());
    }

    private static void override(CreateContainerCmd command, Map<String, String> variables) {
        List<String> all = new ArrayList<>(List.of(Objects.requireNonNullElse(command.getEnv(), new String[0])));
        all.removeIf(entry -> variables.containsKey(entry.split("=", 2)[0]));
        variables.forEach((name, value) -> all.add(name + "=" + value));
        command.withEnv(all);
    }

    private String placeOf(String node) {
        return containerOf.apply(node) + "-guest";
    }

    /** Empty if the node has no container. */
    Optional<SavedContainer.Place> place(Node node, Cluster cluster) {
        return Optional.ofNullable(created.get(node.name())).map(saved -> {
            boolean filled = saved.filled().get();
            boolean started = saved.started().get();
            return new SavedContainer.Place(
                    node.toString(), () -> on(node.name()).orElseThrow(), files -> {
                        CreatedContainer old = Objects.requireNonNull(created.get(node.name()));
                        synchronized (old) {
                            retired.retire(placeOf(node.name()), old.id(), ContainerReplacer.Data.KEPT);
                            retired.discard(old.helper());
                            CreatedContainer next = make(node, saved.guest(), saved.terms(), cluster, files);
                            next.filled().set(filled);
                            next.started().set(started);
                            created.put(node.name(), next);
                        }
                    });
        });
    }

    boolean hasDisk(Node node) {
        return Optional.ofNullable(created.get(node.name()))
                .flatMap(CreatedContainer::disk)
                .isPresent();
    }

    void awaitStart(Node node) {
        CreatedContainer container = created.get(node.name());
        if (container != null) {
            synchronized (container) {
                // A start holds this lock.
            }
        }
    }

    Shell.Result runBeforeStart(
            Node node, Guest guest, Guests.Terms terms, Cluster cluster, Duration timeout, List<String> command) {
        try {
            CreatedContainer container =
                    created.computeIfAbsent(node.name(), name -> make(node, guest, terms, cluster));
            String name = containerOf.apply(node.name()) + "-one-off";
            return new OneOffContainer(client, clock, create -> factory.apply(name, create))
                    .run(container.id(), terms.data(), timeout, command);
        } catch (DockerException e) {
            throw new ProviderException(command.get(0) + " does not run on " + node + ": " + DockerErrorText.of(e), e);
        }
    }

    /** Returns the containers of all guests. The next start on each node makes a new one. */
    List<String> forgetAll() {
        List<String> ids = new ArrayList<>();
        created.forEach((node, container) -> {
            ids.addAll(List.of(container.helper(), container.id()));
            ids.addAll(retired.forget(placeOf(node)));
        });
        created.clear();
        overrides.clear();
        return ids;
    }

    /** A container that another thread has created, but not yet started, has not ended. */
    OptionalInt exitCode(Node node) {
        return on(node.name())
                .map(id -> new EngineContainer(client, id).exitCode())
                .orElseGet(OptionalInt::empty);
    }

    Optional<Instant> exitTime(Node node) {
        return on(node.name())
                .map(id -> client.inspectContainerCmd(id).exec().getState())
                .filter(state -> !Boolean.TRUE.equals(state.getRunning()))
                .map(InspectContainerResponse.ContainerState::getFinishedAt)
                .map(Instant::parse);
    }

    Optional<RestartPolicy> restartPolicy(Node node) {
        return Optional.ofNullable(created.get(node.name())).flatMap(CreatedContainer::policy);
    }

    boolean allowsRestart(Node node, int restarts) {
        RestartPolicy policy = restartPolicy(node).orElseThrow();
        if (!policy.getName().equals("on-failure")) {
            return true;
        }
        int max = policy.getMaximumRetryCount();
        return exitCode(node).orElse(0) != 0 && (max == 0 || restarts < max);
    }

    Optional<Guests.Running> running(Node node) {
        return on(node.name())
                .map(id -> client.inspectContainerCmd(id).exec().getState())
                .filter(state -> Boolean.TRUE.equals(state.getRunning()))
                .map(state -> new Guests.Running(
                        Objects.requireNonNull(state.getPidLong()), String.valueOf(state.getStartedAt())));
    }

    Optional<GuestCheck> check(Node node) {
        return Optional.ofNullable(created.get(node.name())).flatMap(CreatedContainer::check);
    }

    /**
     * Runs the health check if it is due, and returns its failure. A failed check stays due, or the node would count as
     * healthy a moment later. It has sent its signal already, so repeating it does no further harm.
     */
    Optional<String> checkIfDue(Node node, Supplier<Optional<String>> check) {
        CreatedContainer container = created.get(node.name());
        if (container == null || container.checksApart().isZero()) {
            return check.get();
        }
        awaitStart(node);
        if (clock.nanos() - container.checkedAt().get()
                < container.checksApart().toNanos()) {
            return Optional.empty();
        }
        Optional<String> failure = check.get();
        if (failure.isEmpty()) {
            container.checkedAt().set(clock.nanos());
        }
        return failure;
    }

    /** Reads a setting for which the client library has no accessor. */
    private Optional<Object> rawSetting(Node node, String name) {
        return on(node.name())
                .map(id -> client.inspectContainerCmd(id).exec().getRawValues().get("Config"))
                .map(config -> config instanceof Map<?, ?> settings ? settings.get(name) : null);
    }

    Optional<Duration> gracePeriod(Node node) {
        return rawSetting(node, "StopTimeout")
                .map(seconds -> Duration.ofSeconds(((Number) seconds).longValue()))
                .or(() -> on(node.name()).map(id -> DEFAULT_GRACE_PERIOD))
                .filter(period -> !period.isNegative());
    }

    String stopSignal(Node node) {
        return rawSetting(node, "StopSignal")
                .map(signal -> signal.toString().replaceFirst("^SIG", ""))
                .filter(signal -> !signal.isEmpty())
                .orElse("TERM");
    }

    void copyLog(Node node, int lines, OutputStream to) throws IOException {
        Optional<String> container = on(node.name());
        if (container.isPresent()) {
            retired.copyLog(placeOf(node.name()), container.get(), lines, to);
        }
    }

    Optional<InputStream> exportData(Node node) {
        return Optional.ofNullable(created.get(node.name()))
                .filter(container -> container.disk().isEmpty())
                .flatMap(container -> container
                        .terms()
                        .data()
                        .map(data -> client.copyArchiveFromContainerCmd(container.id(), data + "/.")
                                .exec()));
    }

    String startScript(Node node, List<Integer> ports) {
        CreatedContainer container = Objects.requireNonNull(created.get(node.name()));
        return container
                .disk()
                .orElseThrow()
                .startScript(
                        client.inspectContainerCmd(container.id()).exec().getConfig(),
                        client.inspectContainerCmd(container.helper()).exec().getImageId(),
                        ports);
    }

    Runnable followLog(Node node, Consumer<String> lines) {
        FollowedLog log = new FollowedLog(client, lines);
        followed.put(node.name(), log);
        on(node.name()).ifPresent(log::attach);
        return () -> {
            followed.remove(node.name());
            log.detach();
        };
    }

    private void put(GuestDiskMounter disk, Node node, CreatedContainer container) {
        Await.until(
                clock, EXIT_TIMEOUT, POLL, () -> GuestDiskMounter.gate(node).isPresent() || !isRunning(container.id()));
        String gate = GuestDiskMounter.gate(node)
                .orElseThrow(() -> new ProviderException(
                        "the application container on " + node + " does not wait for its disk", null));
        if (!container.filled().get()) {
            disk.fill(node, gate);
            container.filled().set(true);
        }
        disk.open(node, gate);
    }

    private boolean isRunning(String id) {
        return Boolean.TRUE.equals(
                client.inspectContainerCmd(id).exec().getState().getRunning());
    }

    private CreatedContainer make(Node node, Guest guest, Guests.Terms terms, Cluster cluster) {
        return make(node, guest, terms, cluster, Optional.empty());
    }

    /** @param files the image with the files of an earlier container, if the new one is to be its copy */
    private CreatedContainer make(Node node, Guest guest, Guests.Terms terms, Cluster cluster, Optional<String> files) {
        InspectImageResponse image = images.of(guest.image());
        ContainerConfig shipped = Optional.ofNullable(image.getConfig()).orElseGet(ContainerConfig::new);
        // Use the ID, because the name may move to another image and all nodes must run the same one.
        CreateContainerCmd command = client.createContainerCmd(files.orElse(Objects.requireNonNull(image.getId())));
        guest.configure(command, node, cluster);
        override(command, overriddenVariables(node));
        ReservedPortAndUserCheck.refuse(NamedImage.of(guest, guest.image()), shipped, command);
        Optional<GuestDiskMounter> disk = GuestDiskMounter.under(terms.data(), node);
        disk.ifPresent(any -> any.putBefore(command, shipped));
        Duration checkInterval = GuestCheck.minInterval(command, shipped);
        Optional<GuestCheck> check = GuestCheck.takenFrom(command, shipped);
        HostConfig config = command.getHostConfig() == null ? HostConfig.newHostConfig() : command.getHostConfig();
        tools.bringTo(config);
        ContainerLogReader.bound(config);
        CgroupLimitSetter.keepChangeable(config);
        // Docker would undo every kill, so the harness applies the restart policy itself.
        Optional<RestartPolicy> policy = Optional.ofNullable(config.getRestartPolicy())
                .filter(declared -> !List.of("", "no").contains(declared.getName()));
        config.withRestartPolicy(RestartPolicy.noRestart());
        if (!terms.processOne() && config.getInit() == null) {
            config.withInit(true);
        }
        InspectContainerResponse ofNode =
                client.inspectContainerCmd(containerOf.apply(node.name())).exec();
        ContainerHostSettings.shareNetwork(config, ofNode);
        command.withHostConfig(config);
        retired.passOnVolumes(placeOf(node.name()), command, shipped);
        String id = factory.apply(placeOf(node.name()), command);
        if (files.isEmpty()) {
            guest.fill(client, id);
        }
        String helper = factory.apply(
                containerOf.apply(node.name()) + "-helper",
                ProcessAccessSidecar.configure(client.createContainerCmd(ofNode.getImageId()), id, config));
        ProcessAccessSidecar.installClient(node);
        node.shell()
                .exec(
                        "sh",
                        "-c",
                        "printf %s \"$1\" > " + Guests.ID + "; printf %s \"$2\" > " + Guests.ID + "-data",
                        "recording the application container",
                        id,
                        terms.data().orElse(""))
                .orThrow();
        return new CreatedContainer(
                id,
                helper,
                guest,
                terms,
                disk,
                new AtomicBoolean(),
                new AtomicBoolean(),
                check,
                checkInterval,
                new AtomicLong(),
                policy);
    }
}
