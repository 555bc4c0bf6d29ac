package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.ProviderException;
import dev.faultline.harness.cluster.container.NamedImage;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces single containers of a running cluster. The new container has the address and the network faults of the old one, and
 * continues its log. Files outside volumes are lost. Each method throws a {@link ProviderException} with one line if the engine
 * refuses.
 */
public final class ContainerReplacer {
    /** What becomes of the data of a node whose container is replaced. */
    public enum Data {
        /** Its volumes, including anonymous ones, and its fault-injecting disk stay as they are. */
        KEPT,
        /** That disk, and each volume that no other container mounts, begin as at the first start. */
        LOST
    }

    private final DockerClient client;
    private final Cluster cluster;
    private final GuestContainers guests;
    private final AuxiliaryContainers neighbours;
    private final TestedImages images;

    ContainerReplacer(
            DockerClient client,
            Cluster cluster,
            GuestContainers guests,
            AuxiliaryContainers neighbours,
            TestedImages images) {
        this.client = client;
        this.cluster = cluster;
        this.guests = guests;
        this.neighbours = neighbours;
        this.images = images;
    }

    /** Replaces a node's container, which was started before and does not run now. Every later start of the node uses the new one. */
    public void replace(Node node, Guest guest, Data data) {
        String image = NamedImage.of(guest, guest.image());
        try {
            guests.replace(node, guest, data, cluster);
        } catch (DockerException e) {
            throw new ProviderException(image + " cannot be put on " + node + ": " + DockerErrorText.of(e), e);
        }
        images.note(node.name(), guest.image(), image);
    }

    /** Replaces a node's container and its data. These variables override the declared ones in this container and its successors. */
    public void rebuild(Node node, Guest guest, Map<String, String> variables) {
        guests.overrideVariables(node, variables);
        replace(node, guest, Data.LOST);
    }

    /** The variables that the last {@link #rebuild} has given to the node's containers. */
    public Map<String, String> rebuiltWith(Node node) {
        return guests.overriddenVariables(node);
    }

    /** Creates a neighbour's container without starting it. If there is one already, it must not run, and passes on its volumes. */
    public void replace(Neighbour neighbour) {
        try {
            neighbours.replace(neighbour, cluster);
        } catch (DockerException e) {
            throw new ProviderException(neighbour.name() + " cannot be replaced: " + DockerErrorText.of(e), e);
        }
        images.note(neighbour.name(), neighbour.image(), NamedImage.of(neighbour, neighbour.image()));
    }

    /** Starts the present container of a neighbour, whether it is new or has ended. */
    public void startPresent(Neighbour neighbour) {
        neighbours.startPresent(neighbour);
    }

    /** The node's present container; empty before its first start. */
    public Optional<EngineContainer> container(Node node) {
        return guests.on(node.name()).map(id -> new EngineContainer(client, id));
    }

    /** The neighbour's present container; empty if it never had one. */
    public Optional<EngineContainer> container(Neighbour neighbour) {
        return neighbours.present(neighbour.name()).map(id -> new EngineContainer(client, id));
    }
}
