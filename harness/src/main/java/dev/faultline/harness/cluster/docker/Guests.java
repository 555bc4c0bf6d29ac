package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.faultline.harness.cluster.Cluster;
import dev.faultline.harness.cluster.Node;
import dev.faultline.harness.cluster.Shell;
import dev.faultline.harness.cluster.container.ImagePull;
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
 * A cluster whose nodes run unmodified images. Each node has one application container, called its guest. The guest
 * shares the node's address, and the node controls its processes and its network. Auxiliary containers that belong
 * to no node are called neighbours.
 */
public interface Guests {
    /** The file on a node that holds the id of its guest's container. */
    String ID = "/run/faultline/guest";

    /**
     * The mount point of the fault-injecting disk on a node. The disk is also mounted at the guest's data directory.
     */
    String DISK = "/var/lib/faultline/guest";

    /** A directory that all guests of a cluster share and may write to. It outlives {@link #removeWithVolumes}. */
    String SHARED = GuestToolInstaller.FOLDER + "/backup";

    /**
     * Casts a cluster to this interface.
     *
     * @throws IllegalArgumentException with a one-line message if the cluster cannot run images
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

    /** Pulls an image unless the engine has one of that name, and passes on lines about the progress. */
    static void pullIfMissing(String image, Optional<String> platform, Consumer<String> progress) {
        try {
            Engine.client().inspectImageCmd(image).exec();
        } catch (NotFoundException missing) {
            ImagePull.run(Engine.client(), image, platform, progress);
        }
    }

    /**
     * Starts the guest. The first call for a node creates it, and later calls restart it with its data.
     *
     * @throws dev.faultline.harness.cluster.ProviderException with a one-line message if Docker cannot start it
     */
    default void start(Node node, Guest guest) {
        start(node, guest, Terms.PLAIN);
    }

    /** Like {@link #start(Node, Guest)}, with these settings. */
    void start(Node node, Guest guest, Terms terms);

    /**
     * The special settings of a guest.
     *
     * @param data the data directory in the image. If the node has a disk at {@link #DISK}, that disk gets the
     *     directory's initial content and is mounted there before the program starts
     * @param processOne false to run the guest under the engine's init, unless its own settings decide that
     */
    record Terms(Optional<String> data, boolean processOne) {
        static final Terms PLAIN = new Terms(Optional.empty(), false);
    }

    /**
     * The main process of a guest, as Docker reports it.
     *
     * @param pid its ID in the host's PID namespace
     * @param since its start time, in Docker's format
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

    /** Replaces, stops and inspects single containers. */
    default ContainerReplacer replacer() {
        throw new UnsupportedOperationException("this cluster cannot replace a container");
    }

    /**
     * Saves the files of all guests and neighbours, with their owners and modes: those in volumes, on fault-injecting disks, and in the
     * containers themselves. The copies are removed with the cluster. A neighbour that runs, such as a collector of Faultline's, is left
     * out with its volumes.
     *
     * @throws dev.faultline.harness.cluster.ProviderException in one line if a guest runs, or the files cannot be copied
     */
    default SavedData saveData() {
        throw new UnsupportedOperationException("this cluster cannot save the data of its containers");
    }

    /** The files that the containers had at one moment. */
    interface SavedData {
        /**
         * Gives the containers those files again, as often as needed. None of them may run, and none is started. One that has run since
         * is replaced by a copy of its saved self, which has a new ID.
         */
        void restore();
    }

    /** The guest's main process; empty if the guest is not running. */
    Optional<Running> running(Node node);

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

    /** Whether {@link #checkFailure(Node)} starts a program in the guest. */
    default boolean hasCheck(Node node) {
        return check(node).isPresent();
    }

    /** Whether the guest was started and does not run any more. */
    boolean ended(Node node);

    /** The guest's stop signal from its image or settings, as {@code kill} names it, such as {@code TERM}. */
    default String stopSignal(Node node) {
        return "TERM";
    }

    /** Writes the last lines of the guest's output, including output from before a restart. */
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
     * Starts an auxiliary container, which is removed with the cluster.
     *
     * @throws dev.faultline.harness.cluster.ProviderException with a one-line message if Docker cannot start it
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

    /** The address at which this machine reaches a port of one of the {@link #neighbours}; empty if it has ended. */
    default Optional<InetSocketAddress> fromHere(String neighbour, int port) {
        return Optional.empty();
    }

    /** As {@link #exec(Node, Duration, List)}, in a neighbour's container. */
    Shell.Result exec(Neighbour neighbour, Duration timeout, List<String> command);

    /** A neighbour's exit code; empty while it runs. */
    OptionalInt exit(Neighbour neighbour);

    /** The last line of a neighbour's output, for the message that reports its exit. */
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

    /** Docker's name for a shared volume, which is created on first use and removed with the cluster. */
    String volume(String name);

    /** The same, with options for the engine's local driver. */
    default String volume(String name, Map<String, String> options) {
        if (options.isEmpty()) {
            return volume(name);
        }
        throw new UnsupportedOperationException("this cluster cannot create a volume with options");
    }
}
