package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.faultline.harness.cluster.AllAtOnce;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Removes containers, networks and volumes. One failure does not stop the other removals. */
final class ResourceRemover {
    private ResourceRemover() {}

    /**
     * A container, network or volume.
     *
     * @param id Docker's identifier
     * @param name its name in messages
     */
    record Resource(String id, String name) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<String> remove(DockerClient client, List<Resource> containers, List<Resource> networks) {
        return remove(client, containers, networks, List.of());
    }

    /**
     * Removes the containers in parallel, then the networks and the volumes, and returns the failures. Podman refuses
     * to remove a container while others share its namespaces, so it may take three rounds: helpers, applications, nodes.
     */
    static List<String> remove(
            DockerClient client, List<Resource> containers, List<Resource> networks, List<Resource> volumes) {
        List<Resource> refused = refused(client, refused(client, containers));
        List<Optional<String>> fromContainers = AllAtOnce.map(refused, container -> failure(client, container));
        List<Optional<String>> fromNetworks = networks.stream()
                .map(network -> failure(
                        network,
                        resource -> client.removeNetworkCmd(resource.id()).exec()))
                .toList();
        List<Optional<String>> fromVolumes = volumes.stream()
                .map(volume -> failure(
                        volume,
                        resource -> client.removeVolumeCmd(resource.id()).exec()))
                .toList();
        return Stream.of(fromContainers, fromNetworks, fromVolumes)
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<Resource> refused(DockerClient client, List<Resource> containers) {
        return AllAtOnce.map(containers, container -> failure(client, container).map(why -> container)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Removes tags of images, and says which could not be removed. The engine deletes an image with its last tag, unless it is in use. */
    static List<String> untag(DockerClient client, List<String> tags) {
        return tags.stream()
                .flatMap(tag -> failure(
                        new Resource(tag, tag),
                        resource -> client.removeImageCmd(tag)
                                .withForce(true)
                                .withNoPrune(true)
                                .exec())
                        .stream())
                .toList();
    }

    /** Returns whether the volume was removed. The engine refuses to remove one that a container mounts. */
    static boolean removeUnlessMounted(DockerClient client, Resource volume) {
        try {
            client.removeVolumeCmd(volume.id()).exec();
            return true;
        } catch (ConflictException mounted) {
            return false;
        }
    }

    private static Optional<String> failure(DockerClient client, Resource container) {
        return failure(
                container,
                resource -> client.removeContainerCmd(resource.id())
                        .withForce(true)
                        .withRemoveVolumes(true)
                        .exec());
    }

    private static Optional<String> failure(Resource resource, Consumer<Resource> removal) {
        try {
            removal.accept(resource);
            return Optional.empty();
        } catch (NotFoundException gone) {
            return Optional.empty();
        } catch (ConflictException e) {
            // Another cleanup may be removing it already.
            return String.valueOf(e.getMessage()).contains("already in progress")
                    ? Optional.empty()
                    : Optional.of(resource + ": " + DockerErrorText.of(e));
        } catch (DockerException e) {
            return Optional.of(resource + ": " + DockerErrorText.of(e));
        }
    }
}
