package dev.faultline.harness.cluster;

import java.util.Set;

/**
 * The IPv4 addresses that a system needs. All hosts of a system name the same subnet, gateway and fixed addresses.
 *
 * @param subnet such as {@code 172.30.0.0/24}; empty for any. If no address is fixed, it is used only if it is free
 * @param gateway empty for the first address that is not fixed
 * @param fixed the addresses that belong to particular hosts
 * @param address this host's address, one of {@code fixed}; empty for any other
 */
public record Addressing(String subnet, String gateway, Set<String> fixed, String address) {
    /** The provider chooses the subnet and all addresses. */
    public static final Addressing ANY = new Addressing("", "", Set.of(), "");

    public Addressing {
        fixed = Set.copyOf(fixed);
    }
}
