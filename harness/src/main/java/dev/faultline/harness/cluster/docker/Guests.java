package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A cluster whose nodes take in images as their makers ship them. Such a guest is a container of its own, one on each node: it has its
 * node's address, and the node sees its processes and rules its network.
 *
 * <p><b>Internal.</b> This type is public only for use by other Faultline packages. Do not use it in new code.
 */
public interface Guests {
    /** The file on a node that holds the id of its guest's container. */
    String ID = "/run/faultline/guest";

    /** The folder on a node at which a disk that can fail is mounted, to be put under its guest's data. */
    String DISK = "/var/lib/faultline/guest";

    /** A directory that all guests of a cluster share and may write to. It outlives {@link #removeWithVolumes}. */
    String SHARED = GuestTools.FOLDER + "/backup";

    /**
     * Those of a cluster.
     *
     * @throws IllegalArgumentException in one line when it takes in none
     */
    static Guests of(Cluster cluster) {
        if (cluster instanceof Guests guests) {
            return guests;
        }
        throw new IllegalArgumentException("--provider: images run on docker only");
    }

    /**
     * Runs a command in a container that belongs to no cluster and has no network. At its timeout the exit code is 124.
     *
     * @param fill puts files into the container, given its id
     */
    static Shell.Result runAlone(
            String image, List<String> command, BiConsumer<DockerClient, String> fill, Duration timeout) {
        return OneOffContainer.alone(image, command, fill, timeout);
    }

    /**
     * Starts the guest: made by the first call for a node, started again on what it left by later ones.
     *
     * @throws dev.faultline.harness.cluster.ProviderException in one line when the engine refuses
     */
    default void start(Node node, Guest guest) {
        start(node, guest, Terms.PLAIN);
    }

    /** As {@link #start(Node, Guest)}, on these terms. */
    void start(Node node, Guest guest, Terms terms);

    /**
     * What is special about a guest.
     *
     * @param data the folder in the image where all its data is. It is put on the node's disk if there is one at {@link #DISK}, which takes over
     *     what the image has there; nothing starts before it is in place
     * @param processOne whether it insists on being process 1. The node does not see its processes then
     */
    record Terms(Optional<String> data, boolean processOne) {
        static final Terms PLAIN = new Terms(Optional.empty(), false);
    }

    /**
     * The main process of a guest, as the engine has it.
     *
     * @param pid as the machine counts
     * @param since when it was started, in the engine's words
     */
    record Running(long pid, String since) {}

    /**
     * Creates the guest without starting it, and runs a command in another container that has its image and volumes.
     *
     * @throws dev.faultline.harness.cluster.ProviderException in one line if its data is in no volume
     */
    default Shell.Result runBeforeStart(Node node, Guest guest, Terms terms, Duration timeout, List<String> command) {
        throw new UnsupportedOperationException("this cluster cannot run a command before a container starts");
    }

    /**
     * Removes all guests, the neighbours that have ended, and every volume that no other neighbour mounts. The next
     * start creates them again, empty.
     */
    default void removeWithVolumes() {
        throw new UnsupportedOperationException("this cluster cannot remove its containers");
    }

    /** What runs of the guest; empty when it does not run. */
    Optional<Running> running(Node node);

    /** Whether the guest is well by the health check of its image, which is performed now; empty when it has none. */
    Optional<Boolean> isWell(Node node);

    /** The health check of the guest; empty when it has none, or has not been started yet. */
    default Optional<GuestCheck> check(Node node) {
        return Optional.empty();
    }

    /** The health check of a neighbour that was started; empty when it has none. */
    default Optional<GuestCheck> check(Neighbour neighbour) {
        return Optional.empty();
    }

    /** Runs the guest's health check, and returns how it failed; empty if it passed or there is none. */
    default Optional<String> checkFailure(Node node) {
        return check(node).flatMap(check -> check.failure((timeout, command) -> exec(node, timeout, command)));
    }

    /** As {@link #checkFailure(Node)}, for a neighbour. */
    default Optional<String> checkFailure(Neighbour neighbour) {
        return check(neighbour)
                .flatMap(check -> check.failure((timeout, command) -> exec(neighbour, timeout, command)));
    }

    /** Whether {@link #isWell(Node)} starts a program in the guest. */
    default boolean hasCheck(Node node) {
        return check(node).isPresent();
    }

    /** Whether the guest was started and does not run any more. */
    boolean ended(Node node);

    /** The signal that asks the guest to end, as its image or its settings have it and {@code kill} calls it: {@code TERM}, {@code INT}. */
    default String stopSignal(Node node) {
        return "TERM";
    }

    /** Writes the last lines that the guest has said, whenever it ran. */
    void copyLog(Node node, int lines, OutputStream to) throws IOException;

    /** Passes on each new line of the guest's output, across restarts, until the returned action is run. */
    default Runnable followLog(Node node, Consumer<String> lines) {
        throw new UnsupportedOperationException("this cluster cannot follow the log of a container");
    }

    /**
     * Runs a command in the guest's container, as {@code docker exec} does; at its time-out the exit code is 124.
     *
     * @throws dev.faultline.harness.cluster.ProviderException in one line when there is no guest, or no such program in it
     */
    Shell.Result exec(Node node, Duration timeout, List<String> command);

    /**
     * Starts an image beside the nodes, which goes with them.
     *
     * @throws dev.faultline.harness.cluster.ProviderException in one line when the engine refuses
     */
    void start(Neighbour neighbour);

    /** Starts a neighbour, and returns the address at which this machine reaches one of its ports. */
    default InetSocketAddress start(Neighbour neighbour, int port) {
        throw new UnsupportedOperationException("this machine cannot reach the neighbours of this cluster");
    }

    /** The address of one of the {@link #neighbours} on the cluster's network; empty if it has ended. */
    default Optional<String> address(String neighbour) {
        return Optional.empty();
    }

    /** As {@link #exec(Node, Duration, List)}, in a neighbour's container. */
    Shell.Result exec(Neighbour neighbour, Duration timeout, List<String> command);

    /** As {@link #isWell(Node)}, of a neighbour. */
    Optional<Boolean> isWell(Neighbour neighbour);

    /** With which code a neighbour has ended; empty while it runs. */
    OptionalInt exit(Neighbour neighbour);

    /** The last line that a neighbour has said, for whoever is told that it ended. */
    String lastWords(Neighbour neighbour);

    /** The last lines of a neighbour's output. */
    default List<String> lastLines(Neighbour neighbour) {
        return List.of(lastWords(neighbour));
    }

    /** The names of the neighbours that were started, including those that have ended. */
    default List<String> neighbours() {
        return List.of();
    }

    /** Writes the last lines of the output of one of the {@link #neighbours}. */
    default void copyLog(String neighbour, int lines, OutputStream to) throws IOException {
        throw new IllegalArgumentException(neighbour + " was not started");
    }

    /** The engine's name of a volume that containers of this cluster share; made when first asked for, gone with the cluster. */
    String volume(String name);

    /** The same, with options for the engine's local driver. */
    default String volume(String name, Map<String, String> options) {
        if (options.isEmpty()) {
            return volume(name);
        }
        throw new UnsupportedOperationException("this cluster cannot create a volume with options");
    }
}
