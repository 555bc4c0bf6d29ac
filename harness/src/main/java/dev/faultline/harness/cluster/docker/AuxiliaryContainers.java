package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectImageResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Excerpts;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.support.log.LogLineClassifier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Manages the auxiliary containers (neighbours) of a cluster. */
final class AuxiliaryContainers {
    private final DockerClient client;
    private final Function<String, InspectImageResponse> images;
    private final UnaryOperator<String> containerOf;
    private final BiFunction<String, CreateContainerCmd, String> factory;
    private final Function<Neighbour, Optional<FenceHolder>> fences;
    private final String network;
    private final AddressAllocator addresses;
    private final RetiredContainers retired;
    private final Map<String, CreatedContainer> created = new ConcurrentHashMap<>();

    /** By neighbour, the container whose network it shares, if there is one. */
    private final Map<String, String> hosts = new ConcurrentHashMap<>();

    /** Those of the neighbours that have no such host. */
    private final Map<String, FenceHolder> holders = new ConcurrentHashMap<>();

    /** The addresses of the neighbours that have a network of their own. A successor gets the same one. */
    private final Map<String, String> ownAddresses = new ConcurrentHashMap<>();

    /**
     * @param check the container's health check, if it has one
     */
    private record CreatedContainer(String id, Neighbour neighbour, Optional<GuestCheck> check) {}

    /**
     * Creates no containers yet.
     *
     * @param images inspects an image, and pulls it first if necessary
     * @param containerOf maps a neighbour's name to its container's name
     * @param factory creates a named container that is removed with the cluster, and returns its ID
     * @param fences creates the container that fences a neighbour without a host, if the cluster has a fence
     * @param network the name of the cluster's network
     */
    AuxiliaryContainers(
            DockerClient client,
            Function<String, InspectImageResponse> images,
            UnaryOperator<String> containerOf,
            BiFunction<String, CreateContainerCmd, String> factory,
            Function<Neighbour, Optional<FenceHolder>> fences,
            String network,
            AddressAllocator addresses,
            RetiredContainers retired) {
        this.client = client;
        this.images = images;
        this.containerOf = containerOf;
        this.factory = factory;
        this.fences = fences;
        this.network = network;
        this.addresses = addresses;
        this.retired = retired;
    }

    /** Makes a neighbour that has not started yet share the network of this host. */
    void placeOn(String neighbour, String host) {
        hosts.put(neighbour, containerOf.apply(host));
    }

    void start(Neighbour neighbour, Cluster cluster) {
        try {
            created.put(neighbour.name(), make(neighbour, cluster, Optional.empty()));
        } catch (DockerException e) {
            throw notStarted(neighbour, e);
        }
        startPresent(neighbour);
    }

    /** Starts the container that the neighbour has, whether it is new or has ended. */
    void startPresent(Neighbour neighbour) {
        String id = id(neighbour.name());
        Optional<FenceHolder> holder = Optional.ofNullable(holders.get(neighbour.name()));
        try {
            holder.ifPresent(FenceHolder::acquire);
            client.startContainerCmd(id).exec();
            holder.ifPresent(acquired -> acquired.releaseAfter(id));
            ContainerExec.postStart(client, id, neighbour.name(), neighbour.postStart());
        } catch (DockerException e) {
            throw notStarted(neighbour, e);
        }
    }

    private static ProviderException notStarted(Neighbour neighbour, DockerException cause) {
        return new ProviderException(neighbour.name() + " does not start: " + DockerErrorText.of(cause), cause);
    }

    /** Creates a container without starting it, in the place of the neighbour's present one if there is one. */
    void replace(Neighbour neighbour, Cluster cluster) {
        replace(neighbour, cluster, Optional.empty());
    }

    SavedContainer.Place place(String name, Cluster cluster) {
        Neighbour neighbour = started(name).neighbour();
        return new SavedContainer.Place(name, () -> id(name), files -> replace(neighbour, cluster, files));
    }

    private void replace(Neighbour neighbour, Cluster cluster, Optional<String> files) {
        present(neighbour.name())
                .ifPresent(id -> retired.retire(containerOf.apply(neighbour.name()), id, ContainerReplacer.Data.KEPT));
        created.put(neighbour.name(), make(neighbour, cluster, files));
    }

    /** The ID of the neighbour's container; empty if it has none. */
    Optional<String> present(String neighbour) {
        return Optional.ofNullable(created.get(neighbour)).map(CreatedContainer::id);
    }

    /** @param files the image with the files of an earlier container, if the new one is to be its copy */
    private CreatedContainer make(Neighbour neighbour, Cluster cluster, Optional<String> files) {
        InspectImageResponse image = images.apply(neighbour.image());
        CreateContainerCmd command = client.createContainerCmd(files.orElse(Objects.requireNonNull(image.getId())));
        neighbour.configure(command, cluster);
        ContainerConfig shipped = Optional.ofNullable(image.getConfig()).orElseGet(ContainerConfig::new);
        Optional<GuestCheck> check = GuestCheck.takenFrom(command, shipped);
        HostConfig config = command.getHostConfig() == null ? HostConfig.newHostConfig() : command.getHostConfig();
        if (hosts.containsKey(neighbour.name())) {
            ReservedPortAndUserCheck.refuseUser(neighbour.name(), shipped, command);
        } else {
            holders.computeIfAbsent(
                    neighbour.name(), name -> fences.apply(neighbour).orElse(null));
        }
        String host = hostOf(neighbour.name());
        if (host == null) {
            ContainerHostSettings.of(command, config.withNetworkMode(network), neighbour.name(), neighbour.host());
            command.withIpv4Address(ownAddresses.computeIfAbsent(
                    neighbour.name(),
                    name -> addresses.ofNeighbour(neighbour.host().addressing())));
        } else {
            ContainerHostSettings.shareNetwork(
                    config, client.inspectContainerCmd(host).exec());
            command.withHostConfig(config);
        }
        retired.passOnVolumes(containerOf.apply(neighbour.name()), command, shipped);
        String id = factory.apply(containerOf.apply(neighbour.name()), command);
        if (files.isEmpty()) {
            neighbour.fill(client, id);
        }
        return new CreatedContainer(id, neighbour, check);
    }

    /** The container whose network the neighbour shares; null if it has its own. */
    private @Nullable String hostOf(String neighbour) {
        FenceHolder holder = holders.get(neighbour);
        return holder == null ? hosts.get(neighbour) : holder.id();
    }

    String id(String neighbour) {
        return started(neighbour).id();
    }

    Optional<String> address(String name) {
        String id = started(name).id();
        return exit(id).isPresent() ? Optional.empty() : addressOf(Objects.requireNonNullElse(hostOf(name), id));
    }

    private Optional<String> addressOf(String container) {
        return client.inspectContainerCmd(container).exec().getNetworkSettings().getNetworks().values().stream()
                .map(ContainerNetwork::getIpAddress)
                .filter(address -> address != null && !address.isEmpty())
                .findFirst();
    }

    private CreatedContainer started(String name) {
        CreatedContainer container = created.get(name);
        if (container == null) {
            throw new ProviderException(name + " was not started", null);
        }
        return container;
    }

    Optional<GuestCheck> check(Neighbour neighbour) {
        return started(neighbour.name()).check();
    }

    /** Returns the containers of the neighbours that have ended, which can then be started again. */
    List<String> forgetEnded() {
        List<String> ended = names().stream()
                .filter(name -> exit(started(name).id()).isPresent())
                .toList();
        List<String> ids = new ArrayList<>();
        for (String name : ended) {
            ids.add(started(name).id());
            ids.addAll(retired.forget(containerOf.apply(name)));
        }
        ended.forEach(created::remove);
        return ids;
    }

    List<String> names() {
        return created.keySet().stream().sorted().toList();
    }

    void copyLog(String name, int lines, OutputStream to) throws IOException {
        retired.copyLog(containerOf.apply(name), started(name).id(), lines, to);
    }

    List<String> lastLines(Neighbour neighbour) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        try {
            copyLog(neighbour.name(), LogLineClassifier.LINES_SEARCHED, output);
        } catch (DockerException | IOException e) {
            return List.of("its log cannot be read: " + e.getMessage());
        }
        return LogLineClassifier.summary(
                        output.toString(StandardCharsets.UTF_8).lines().toList(), Excerpts.LOG_LINES)
                .stream()
                .map(String::strip)
                .toList();
    }

    /** The exit code; empty while the container runs. */
    OptionalInt exit(Neighbour neighbour) {
        return exit(id(neighbour.name()));
    }

    private OptionalInt exit(String id) {
        return new EngineContainer(client, id).exitCode();
    }
}
