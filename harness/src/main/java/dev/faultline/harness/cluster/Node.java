package dev.faultline.harness.cluster;

import java.net.InetSocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A host of the cluster.
 *
 * @param name short and unique, such as {@code n1}
 * @param address the address that it advertises and that its peers connect to
 * @param shell runs commands on it, unaffected by network faults
 * @param way how processes on this machine reach it
 * @param member the service that runs on it; null if the system has no services
 */
public record Node(String name, String address, Shell shell, Way way, Topology.@Nullable Member member) {

    /** A node without a service. */
    public Node(String name, String address, Shell shell, Way way) {
        this(name, address, shell, way, null);
    }

    /** A node whose own address is reachable from this machine. */
    public Node(String name, String address, Shell shell) {
        this(name, address, shell, port -> InetSocketAddress.createUnresolved(address, port));
    }

    /** How this machine reaches the ports of a node. */
    @FunctionalInterface
    public interface Way {

        /** The address to connect to for that port. */
        InetSocketAddress to(int port);
    }

    /** The ports of its service, or else these ports of the whole system. */
    public Ports portsOr(Ports system) {
        return member == null ? system : member.ports();
    }

    /** The port on which its service takes clients; empty if it has no service, or the service has no such port. */
    public Optional<Integer> clientPort() {
        return member == null
                ? Optional.empty()
                : member.ports().client().stream().findFirst();
    }

    /** {@code http://address:port}, as its peers use it. */
    public String url(int port) {
        return "http://" + address + ":" + port;
    }

    /**
     * The address that clients on this machine connect to: the node's own, or a published port if the engine's
     * container addresses are not reachable.
     */
    public InetSocketAddress fromHere(int port) {
        InetSocketAddress target = way.to(port);
        return new InetSocketAddress(target.getHostString(), target.getPort());
    }

    /** Like {@link #fromHere}, in the form {@code host:port}. */
    public String endpoint(int port) {
        InetSocketAddress target = way.to(port);
        return target.getHostString() + ":" + target.getPort();
    }

    @Override
    public String toString() {
        return name;
    }
}
