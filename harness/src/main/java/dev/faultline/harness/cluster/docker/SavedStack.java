package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import dev.faultline.harness.cluster.AllAtOnce;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of a cluster's containers at one moment. The copies stay in the engine, as resources of the cluster. */
final class SavedStack implements Guests.SavedData {
    private static final String VOLUMES = "/volumes/";
    private static final String STORE = "/saved/";
    private static final AtomicInteger SAVES = new AtomicInteger();

    private final List<SavedContainer> containers;
    private final List<SavedFiles> volumes;
    private final Map<Node, SavedFiles> disks;

    private SavedStack(List<SavedContainer> containers, List<SavedFiles> volumes, Map<Node, SavedFiles> disks) {
        this.containers = containers;
        this.volumes = volumes;
        this.disks = disks;
    }

    static SavedStack of(
            Cluster cluster, ClusterContainers owner, GuestContainers guests, AuxiliaryContainers neighbours) {
        DockerClient client = owner.client();
        String name = "_saved-" + SAVES.incrementAndGet();
        try {
            List<SavedContainer.Place> places = new ArrayList<>();
            cluster.nodes().forEach(node -> guests.place(node, cluster).ifPresent(places::add));
            Set<String> inUse = new TreeSet<>();
            for (String neighbour : neighbours.names()) {
                if (new EngineContainer(client, neighbours.id(neighbour)).isRunning()) {
                    writableVolumes(client, neighbours.id(neighbour)).forEach(inUse::add);
                } else {
                    places.add(neighbours.place(neighbour, cluster));
                }
            }
            List<String> volumes = places.stream()
                    .flatMap(place -> writableVolumes(client, place.present().get()))
                    .filter(volume -> !inUse.contains(volume))
                    .distinct()
                    .toList();
            SavedStack saved = new SavedStack(
                    AllAtOnce.map(places, place -> new SavedContainer(client, owner.guestImages(), place)),
                    mount(owner, name, volumes),
                    cluster.nodes().stream()
                            .filter(guests::hasDisk)
                            .collect(Collectors.toMap(node -> node, node -> ofDisk(node, name))));
            AllAtOnce.each(saved.volumes, SavedFiles::save);
            saved.disks.values().forEach(SavedFiles::save);
            return saved;
        } catch (DockerException e) {
            throw new ProviderException("the containers' files cannot be saved: " + DockerErrorText.of(e), e);
        }
    }

    /** A volume with options is in memory, and so loses its files when its containers stop. It must not stay mounted. */
    private static Stream<String> writableVolumes(DockerClient client, String container) {
        return Objects.requireNonNullElse(
                        client.inspectContainerCmd(container).exec().getMounts(),
                        List.<InspectContainerResponse.Mount>of())
                .stream()
                .filter(mount -> Boolean.TRUE.equals(mount.getRW())
                        && !String.valueOf(mount.getDestination()).equals(GuestToolInstaller.FOLDER))
                .map(mount -> Objects.requireNonNullElse(mount.getName(), ""))
                .filter(volume -> !volume.isEmpty() && !hasOptions(client, volume));
    }

    private static boolean hasOptions(DockerClient client, String volume) {
        Map<String, String> options = client.inspectVolumeCmd(volume).exec().getOptions();
        return options != null && !options.isEmpty();
    }

    /** Starts the container that copies these volumes into another, and back. */
    private static List<SavedFiles> mount(ClusterContainers owner, String name, List<String> volumes) {
        if (volumes.isEmpty()) {
            return List.of();
        }
        volumes.forEach(owner::adoptVolume);
        List<Mount> mounts = new ArrayList<>(List.of(mount(owner.volume(name), STORE)));
        volumes.forEach(volume -> mounts.add(mount(volume, VOLUMES + volume)));
        String copier = owner.startIdle(name, mounts);
        return volumes.stream()
                .map(volume -> new SavedFiles(
                        command -> owner.exec(copier, GuestToolInstaller.COPY_TIMEOUT, command)
                                .orThrow(),
                        VOLUMES + volume,
                        STORE + volume))
                .toList();
    }

    private static Mount mount(String volume, String target) {
        return new Mount().withType(MountType.VOLUME).withSource(volume).withTarget(target);
    }

    private static SavedFiles ofDisk(Node node, String name) {
        return new SavedFiles(
                command -> node.shell()
                        .exec(GuestToolInstaller.COPY_TIMEOUT, command)
                        .orThrow(),
                Guests.DISK,
                STORE + name);
    }

    @Override
    public void restore() {
        try {
            AllAtOnce.each(containers, SavedContainer::requireStopped);
            // The volumes come last, because the creation of a container may put files into them.
            AllAtOnce.each(containers, SavedContainer::restore);
            AllAtOnce.each(volumes, SavedFiles::restore);
        } catch (DockerException e) {
            throw new ProviderException("the containers' files cannot be restored: " + DockerErrorText.of(e), e);
        }
        disks.forEach((node, files) -> GuestDiskMounter.refill(node, files::restore));
    }
}
