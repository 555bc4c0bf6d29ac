package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import dev.faultline.harness.cluster.ProviderException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The files that one container had outside its volumes. An engine cannot reset them, so the container is replaced by a copy. */
final class SavedContainer {
    /**
     * The place of a guest or a neighbour.
     *
     * @param present returns the ID of the container that is there now
     * @param recreate replaces that container with one that has the settings of the saved one, and the files of this image; without an
     *     image, it has those of a new container
     */
    record Place(String name, Supplier<String> present, Consumer<Optional<String>> recreate) {}

    private final DockerClient client;
    private final Place place;
    private final Optional<String> image;

    /** The ID and the start time of a container that is known to have the saved files. */
    private List<String> untouched;

    SavedContainer(DockerClient client, GuestImages images, Place place) {
        this.client = client;
        this.place = place;
        InspectContainerResponse container = stopped();
        // A container that was never started is the same as a new one, unless it is a copy itself.
        boolean isNew =
                "created".equals(container.getState().getStatus()) && !images.isCommitted(container.getImageId());
        image = isNew ? Optional.empty() : Optional.of(images.commit(container.getId()));
        untouched = stateOf(container);
    }

    /** @throws ProviderException if the container runs */
    void requireStopped() {
        stopped();
    }

    void restore() {
        if (!stateOf(stopped()).equals(untouched)) {
            place.recreate().accept(image);
            untouched = stateOf(stopped());
        }
    }

    private InspectContainerResponse stopped() {
        InspectContainerResponse container =
                client.inspectContainerCmd(place.present().get()).exec();
        if (Boolean.TRUE.equals(container.getState().getRunning())) {
            throw new ProviderException(
                    "the files of " + place.name() + " cannot be saved or restored while it runs", null);
        }
        return container;
    }

    private static List<String> stateOf(InspectContainerResponse container) {
        return List.of(container.getId(), String.valueOf(container.getState().getStartedAt()));
    }
}
