package dev.faultline.harness.cluster;

import dev.faultline.harness.net.Network;
import dev.faultline.harness.time.Clock;
import dev.faultline.harness.time.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** All nodes of a run and the network between them. */
public interface Cluster extends AutoCloseable {

    /** The nodes there are now, in the order in which they came. */
    List<Node> nodes();

    Network network();

    Resources resources();

    /** What must not change on a node during a run; see {@link Network#fingerprint}. */
    default String fingerprint(String node) {
        return network().fingerprint(node);
    }

    /**
     * Adds a node on the same network, behind its own proxy; the other nodes can reach it when this returns. A retired
     * node is reused, with its data, if there is one.
     */
    Node addNode();

    /** Every node that came by {@link #addNode}, also those that were retired since. */
    default List<Node> spares() {
        return List.of();
    }

    /**
     * Removes a spare from {@link #nodes} until it is added again. It keeps running until the cluster is closed, so
     * that its files can be read.
     *
     * @throws IllegalArgumentException when the node is no spare
     */
    default void retire(Node spare) {
        throw new IllegalArgumentException(spare + " is not a spare node");
    }

    /** The virtual time of a simulated cluster. The whole run then uses it, on one thread. */
    default Optional<VirtualTime> virtualTime() {
        return Optional.empty();
    }

    /**
     * The clock that times taken on nodes compare with.
     *
     * @param machine this machine's, which it is wherever nodes share this machine's kernel
     */
    default Clock clock(Clock machine) {
        return machine;
    }

    /** A few words for the console on the state of the started cluster. */
    default String standing() {
        return "up";
    }

    /** A few words for the console on the state of the closed cluster. */
    default String closed() {
        return "nodes and network removed";
    }

    /** As {@link AllAtOnce#map}; in turn where the cluster is simulated. */
    default <T, R> List<R> map(List<T> items, Function<? super T, ? extends R> action) {
        return virtualTime().isPresent() ? AllAtOnce.inTurn(items, action) : AllAtOnce.map(items, action);
    }

    /** As {@link #map}, for what has no result. */
    default <T> void each(List<T> items, Consumer<? super T> action) {
        map(items, item -> {
            action.accept(item);
            return item;
        });
    }

    /** The command that gives a person a shell on the node. */
    String shellCommand(Node node);

    /** What the cluster is made of, for the record: images and their digests, engine, kernel. */
    Map<String, String> environment();

    /** Removes everything that the cluster created. The exception's message lists what could not be removed. */
    @Override
    void close();

    /** The node of that name. */
    default Node node(String name) {
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name + " in " + nodes()));
    }

    /** The nodes' names. */
    default List<String> names() {
        return nodes().stream().map(Node::name).toList();
    }
}
