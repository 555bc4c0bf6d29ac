package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectVolumeResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.Network;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.docker.ResourceRemover.Resource;
import dev.faultline.harness.support.files.TemporaryFolder;
import dev.faultline.harness.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cleans up the leftovers of runs whose process has died, and never touches a live run. Call it when the program starts
 * and when it exits.
 *
 * <p>An owner from another boot or PID namespace cannot be checked. Its resources are removed only if none of its
 * containers is running, as after a reboot. Temporary directories are removed if they are no longer locked.
 */
public final class Sweep {
    private Sweep() {}

    /**
     * Removes the leftovers.
     *
     * @return the names of what was removed
     * @throws ProviderException when no engine answers, or something could not be removed
     */
    public static List<String> run() {
        TemporaryFolder.sweep();
        return run(Engine.client(), OwnerLabel.current());
    }

    static List<String> run(DockerClient client, OwnerLabel observer) {
        // In this order: a run makes its network before its tags and its containers.
        List<String> allTags = GuestImages.allTags(client);
        Map<String, String> tags = GuestImages.tagsOfClusters(allTags);
        List<Network> networks = client.listNetworksCmd()
                .withFilter("label", List.of(OwnerLabel.LABEL))
                .exec();
        List<Container> containers = client.listContainersCmd()
                .withShowAll(true)
                .withLabelFilter(List.of(OwnerLabel.LABEL))
                .exec();
        Set<String> running = containers.stream()
                .filter(container -> "running".equals(container.getState()))
                .map(container -> container.getLabels().get(OwnerLabel.LABEL))
                .collect(Collectors.toSet());

        List<Resource> deadContainers = containers.stream()
                .filter(container -> isDead(container.getLabels(), running, observer))
                .map(container -> new Resource(container.getId(), container.getNames()[0].substring(1)))
                .toList();
        List<Resource> deadNetworks = networks.stream()
                .filter(network -> isDead(network.getLabels(), running, observer))
                .map(network -> new Resource(network.getId(), network.getName()))
                .toList();

        List<Resource> deadVolumes = deadVolumes(client, containers, labels -> isDead(labels, running, observer));

        // A tag can have no labels, so that of a cluster lives as long as the cluster's network.
        networks.stream()
                .filter(network -> !isDead(network.getLabels(), running, observer))
                .forEach(living -> tags.values().removeIf(living.getName()::equals));
        List<String> deadTags = new ArrayList<>(tags.keySet());
        Instant now = Clock.system().wall();
        allTags.stream()
                .filter(tag -> HeldImages.isAbandoned(tag, running, observer, now))
                .forEach(deadTags::add);

        List<String> failures =
                new ArrayList<>(ResourceRemover.remove(client, deadContainers, deadNetworks, deadVolumes));
        failures.addAll(ResourceRemover.untag(client, deadTags));
        if (!failures.isEmpty()) {
            throw new ProviderException("left behind by an aborted run: " + String.join("; ", failures), null);
        }
        Stream<Resource> removed =
                Stream.of(deadContainers, deadNetworks, deadVolumes).flatMap(List::stream);
        return Stream.concat(removed.map(Resource::name), deadTags.stream()).toList();
    }

    private static List<Resource> deadVolumes(
            DockerClient client, List<Container> containers, Predicate<Map<String, String>> isDead) {
        Stream<String> labelled = volumes(client).stream()
                .filter(volume -> isDead.test(volume.getLabels()))
                .map(InspectVolumeResponse::getName);
        Stream<String> anonymous = containers.stream()
                .map(Container::getLabels)
                .filter(isDead)
                .flatMap(labels -> Stream.ofNullable(labels.get(OwnerLabel.VOLUMES_LABEL)))
                .flatMap(names -> Stream.of(names.split(",")));
        return Stream.concat(labelled, anonymous)
                .distinct()
                .map(name -> new Resource(name, name))
                .toList();
    }

    /** Docker may return null instead of an empty list. */
    private static List<InspectVolumeResponse> volumes(DockerClient client) {
        List<InspectVolumeResponse> found = client.listVolumesCmd()
                .withFilter("label", List.of(OwnerLabel.LABEL))
                .exec()
                .getVolumes();
        return found == null ? List.of() : found;
    }

    /** Whether a resource with these labels may be removed. One without a valid owner label is not Faultline's. */
    static boolean isDead(Map<String, String> labels, Set<String> running, OwnerLabel observer) {
        String label = labels.getOrDefault(OwnerLabel.LABEL, "");
        return OwnerLabel.parse(label)
                .map(owner -> switch (owner.stateSeenBy(observer)) {
                    case ALIVE -> false;
                    case DEAD -> true;
                    case ELSEWHERE -> !running.contains(label);
                })
                .orElse(false);
    }
}
