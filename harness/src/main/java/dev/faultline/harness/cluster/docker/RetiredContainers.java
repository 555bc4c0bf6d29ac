package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import com.github.dockerjava.api.model.Volume;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.container.ContainerLogReader;
import dev.faultline.harness.cluster.docker.ContainerReplacer.Data;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The containers of a cluster that others have replaced. They stay, stopped and under another name, because they hold the earlier
 * part of the log. A place is the name that a container and its successors have in turn.
 */
final class RetiredContainers {
    /** A search replaces a container hundreds of times, and each one that stays delays the clean-up. */
    private static final int KEPT_MAX = 20;

    private final DockerClient client;
    private final ClusterContainers owner;

    /** By place, oldest first. */
    private final Map<String, List<String>> ids = new HashMap<>();

    /** By place and target, the volume that was last mounted there. */
    private final Map<String, Map<String, String>> volumes = new HashMap<>();

    private int count;

    RetiredContainers(DockerClient client, ClusterContainers owner) {
        this.client = client;
        this.owner = owner;
    }

    /** Frees the name of a container that does not run, and decides which volumes its successor gets. */
    synchronized void retire(String place, String id, Data data) {
        InspectContainerResponse container = client.inspectContainerCmd(id).exec();
        if (Boolean.TRUE.equals(container.getState().getRunning())) {
            throw new ProviderException(place + " cannot be replaced while it runs", null);
        }
        client.renameContainerCmd(id).withName(place + "-retired-" + ++count).exec();
        List<String> earlier = ids.computeIfAbsent(place, any -> new ArrayList<>());
        earlier.remove(id); // It is there already if its successor could not be created.
        earlier.add(id);
        Map<String, String> mounted = volumesOf(container);
        if (data == Data.KEPT) {
            volumes.computeIfAbsent(place, any -> new HashMap<>()).putAll(mounted);
        } else {
            volumes.remove(place);
            mounted.values().stream()
                    .filter(volume -> isOnlyIn(volume, earlier))
                    .forEach(owner::abandonVolume);
        }
        if (earlier.size() > KEPT_MAX) {
            // The first one stays, because the engine removes an anonymous volume only with the container that created
            // it.
            owner.removeContainers(List.of(earlier.remove(1)));
        }
    }

    private static Map<String, String> volumesOf(InspectContainerResponse container) {
        Map<String, String> byTarget = new HashMap<>();
        for (InspectContainerResponse.Mount mount :
                Objects.requireNonNullElse(container.getMounts(), List.<InspectContainerResponse.Mount>of())) {
            Volume target = mount.getDestination();
            String name = mount.getName();
            if (target != null && name != null && !name.isEmpty()) {
                byTarget.put(plain(target.getPath()), name);
            }
        }
        return byTarget;
    }

    private boolean isOnlyIn(String volume, List<String> containers) {
        return client.listContainersCmd().withShowAll(true).withFilter("volume", List.of(volume)).exec().stream()
                .allMatch(user -> containers.contains(user.getId()));
    }

    /** Wherever a new container would get an anonymous volume, gives it the volume that its predecessors had there, as Compose does. */
    synchronized void passOnVolumes(String place, CreateContainerCmd command, ContainerConfig image) {
        Map<String, String> earlier = volumes.getOrDefault(place, Map.of());
        if (earlier.isEmpty()) {
            return;
        }
        HostConfig host = Objects.requireNonNull(command.getHostConfig());
        List<Mount> mounts = new ArrayList<>(Objects.requireNonNullElse(host.getMounts(), List.of()));
        implicitTargets(command, image, mounts)
                .forEach(target ->
                        mounts.add(new Mount().withType(MountType.VOLUME).withTarget(target)));
        mounts.replaceAll(mount -> {
            String volume = earlier.get(plain(String.valueOf(mount.getTarget())));
            if (volume == null || mount.getType() != MountType.VOLUME || mount.getSource() != null) {
                return mount;
            }
            owner.adoptVolume(volume);
            // The original may belong to a declaration that other containers share.
            return new Mount()
                    .withType(MountType.VOLUME)
                    .withSource(volume)
                    .withTarget(mount.getTarget())
                    .withReadOnly(mount.getReadOnly())
                    .withVolumeOptions(mount.getVolumeOptions());
        });
        host.withMounts(mounts);
    }

    /** The targets at which the engine would create a volume although no mount asks for one. */
    private static Set<String> implicitTargets(CreateContainerCmd command, ContainerConfig image, List<Mount> mounts) {
        HostConfig host = Objects.requireNonNull(command.getHostConfig());
        Set<String> taken = new HashSet<>();
        mounts.forEach(mount -> taken.add(plain(String.valueOf(mount.getTarget()))));
        Optional.ofNullable(host.getTmpFs()).ifPresent(all -> all.keySet().forEach(path -> taken.add(plain(path))));
        Stream.of(host.getBinds())
                .forEach(bind -> taken.add(plain(bind.getVolume().getPath())));
        Set<String> targets = new TreeSet<>();
        Optional.ofNullable(image.getVolumes())
                .ifPresent(all -> all.keySet().forEach(path -> targets.add(plain(path))));
        Optional.ofNullable(command.getVolumes()).stream()
                .flatMap(Stream::of)
                .forEach(volume -> targets.add(plain(volume.getPath())));
        targets.removeAll(taken);
        return targets;
    }

    private static String plain(String path) {
        return path.replaceFirst("(?<=.)/+$", "");
    }

    /** Writes the last lines of all that the containers of a place have printed. */
    void copyLog(String place, String present, int lines, OutputStream to) throws IOException {
        List<String> all = new ArrayList<>(of(place));
        all.remove(present);
        all.add(present);
        copyLast(all, lines, to);
    }

    private void copyLast(List<String> containers, int lines, OutputStream to) throws IOException {
        String last = containers.get(containers.size() - 1);
        if (containers.size() > 1) {
            ByteArrayOutputStream own = new ByteArrayOutputStream();
            ContainerLogReader.copy(client, last, lines, own);
            long rest =
                    lines - own.toString(StandardCharsets.ISO_8859_1).lines().count();
            if (rest > 0) {
                copyLast(containers.subList(0, containers.size() - 1), (int) rest, to);
            }
        }
        ContainerLogReader.copy(client, last, lines, to);
    }

    private synchronized List<String> of(String place) {
        return List.copyOf(ids.getOrDefault(place, List.of()));
    }

    /** Removes a container that has no log to keep. */
    void discard(String id) {
        owner.removeContainers(List.of(id));
    }

    /** Returns the retired containers of a place, whose next container then inherits nothing. */
    synchronized List<String> forget(String place) {
        List<String> earlier = of(place);
        ids.remove(place);
        volumes.remove(place);
        return earlier;
    }
}
