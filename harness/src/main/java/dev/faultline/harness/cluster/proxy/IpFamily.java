package dev.faultline.harness.cluster.proxy;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An address family. Each has a firewall of its own. */
enum IpFamily {
    V4("iptables", "0.0.0.0/0", "\\d+\\.\\d+\\.\\d+\\.\\d+", 20),
    /** A node chooses a backend only for iptables, so ip6tables is called through the same binary. */
    V6("\"$(readlink -f \"$(command -v iptables)\")\" ip6tables", "::/0", "\\p{XDigit}*:\\p{XDigit}*:", 40);

    /** The shell command to which {@code -save} or {@code -restore} is appended. */
    final String command;

    final String anyAddress;
    final int headerBytes;
    private final Pattern addressMatch;

    IpFamily(String command, String anyAddress, String address, int headerBytes) {
        this.command = command;
        this.anyAddress = anyAddress;
        this.addressMatch = Pattern.compile(" -[sd] " + address);
        this.headerBytes = headerBytes;
    }

    static IpFamily of(String address) {
        return address.contains(":") ? V6 : V4;
    }

    static String endpoint(String address, int port) {
        return (of(address) == V6 ? "[" + address + "]" : address) + ":" + port;
    }

    /** These rules without those for an address of the other family. A rule for any address applies to both. */
    String select(String rules) {
        Pattern foreign = (this == V4 ? V6 : V4).addressMatch;
        return rules.replace(V4.anyAddress, anyAddress)
                .lines()
                .filter(foreign.asPredicate().negate())
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
