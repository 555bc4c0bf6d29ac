package dev.faultline.harness.cluster.docker;

import dev.faultline.harness.cluster.Addressing;
import dev.faultline.harness.cluster.ProviderException;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Assigns the addresses of one cluster's network. */
final class AddressAllocator {
    private final Subnet subnet;
    private final Set<String> fixed;
    private final boolean chosenBySystem;
    private final String gateway;
    private final Set<String> assigned = new HashSet<>();

    /** @param wanted {@link Addressing#ANY} for a subnet that the provider chose */
    AddressAllocator(Subnet subnet, Addressing wanted) {
        this.subnet = subnet;
        this.fixed = wanted.fixed();
        this.chosenBySystem = !wanted.subnet().isEmpty();
        this.gateway = wanted.gateway().isEmpty() ? first(notFixed()) : wanted.gateway();
    }

    Subnet subnet() {
        return subnet;
    }

    /** The engine's own address, from which the connections of this machine come. */
    String gateway() {
        return gateway;
    }

    /** The address of the n-th node, counted from 1. */
    String ofNode(int number, Addressing wanted) {
        return chosenBySystem ? assign(wanted) : subnet.node(number);
    }

    /** The address of a container that is no node. In a subnet of Faultline's, these begin at the end, which nodes do not reach. */
    synchronized String ofNeighbour(Addressing wanted) {
        if (chosenBySystem) {
            return assign(wanted);
        }
        String last = first(unassigned().reduce((earlier, later) -> later).stream());
        assigned.add(last);
        return last;
    }

    /** A replica that is added during a run gets a free address, because its service's address is in use. */
    private synchronized String assign(Addressing wanted) {
        String address = wanted.address().isEmpty() || assigned.contains(wanted.address())
                ? first(unassigned())
                : wanted.address();
        assigned.add(address);
        return address;
    }

    private Stream<String> unassigned() {
        return notFixed().filter(free -> !free.equals(gateway) && !assigned.contains(free));
    }

    private Stream<String> notFixed() {
        return subnet.hosts().filter(address -> !fixed.contains(address));
    }

    private String first(Stream<String> free) {
        return free.findFirst()
                .orElseThrow(() ->
                        new ProviderException("the subnet " + subnet + " has no free address left: enlarge it", null));
    }
}
