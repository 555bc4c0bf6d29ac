package dev.faultline.harness.cluster.proxy;

import dev.faultline.harness.cluster.Shell;
import java.util.List;
import java.util.stream.Collectors;

/** Reads and changes the iptables rules of a node, in each address family that its faults cover. */
final class Firewall {
    /** Neighbour discovery must pass, like ARP, or a one-way partition would block both directions. */
    static final String NOT_ICMPV6 = "! -p 58 ";

    private final ProxiedNode node;
    private volatile List<IpFamily> families = List.of(IpFamily.V4);

    Firewall(ProxiedNode node) {
        this.node = node;
    }

    /** Makes later rules apply to IPv6 too. If the kernel cannot do that, it cannot prove a fault there either. */
    void coverIpv6() {
        if (!families.contains(IpFamily.V6)
                && tryRestore(IpFamily.V6, IptablesRestoreScript.chains("", List.of(NOT_ICMPV6)))
                        .ok()) {
            families = List.of(IpFamily.values());
        }
    }

    List<IpFamily> families() {
        return families;
    }

    ParsedIptablesChains chains() {
        return ParsedIptablesChains.parse(families.stream().map(this::save).collect(Collectors.joining("\n")));
    }

    /** The mangle table, with its counters. */
    String save(IpFamily family) {
        return node.output("iptables-save", family.command + "-save -c -t mangle");
    }

    void restore(String rules) {
        families.forEach(family -> restore(family, rules));
    }

    void restore(IpFamily family, String rules) {
        node.orThrow("iptables-restore", tryRestore(family, rules));
    }

    Shell.Result tryRestore(IpFamily family, String rules) {
        String script = "printf '%s' \"$1\" | " + family.command + "-restore --noflush -w 5";
        return node.onNode(
                () -> node.node().shell().exec("sh", "-c", script, "changing firewall rules", family.select(rules)));
    }
}
