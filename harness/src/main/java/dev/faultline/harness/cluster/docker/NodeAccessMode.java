package dev.faultline.harness.cluster.docker;

import dev.faultline.harness.internal.UncheckedIo;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;

/** How this machine reaches the nodes. Faultline detects it with a probe, unless the user has configured it. */
enum NodeAccessMode {
    /** At the nodes' own addresses, because the containers are attached to a bridge of this machine. */
    ADDRESSES,
    /** Through ports published on loopback, because container networks are in a virtual machine or a user namespace. */
    PORTS;

    /** The environment variable that forces an access mode. */
    static final String VARIABLE = "FAULTLINE_REACH";
    /** The system property that forces an access mode. It takes precedence over the variable. */
    static final String PROPERTY = "faultline.reach";

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * The mode that the user has configured, if any.
     *
     * @throws IllegalArgumentException with a one-line message if the value is not a known mode
     */
    static Optional<NodeAccessMode> forced(Properties properties, Map<String, String> environment) {
        String property = properties.getProperty(PROPERTY, "").strip();
        String name = property.isEmpty() ? VARIABLE : PROPERTY;
        String output =
                property.isEmpty() ? environment.getOrDefault(VARIABLE, "").strip() : property;
        if (output.isEmpty() || output.equals("auto")) {
            return Optional.empty();
        }
        return Optional.of(Arrays.stream(values())
                .filter(access -> access.word().equals(output))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + ": must be auto, "
                        + Arrays.stream(values()).map(NodeAccessMode::word).collect(Collectors.joining(" or "))
                        + ", not "
                        + output)));
    }

    /**
     * Whether the gateway's address belongs to this machine. The check sends no packets, because the address could
     * otherwise belong to an unrelated host.
     */
    static boolean isHere(String gateway) {
        return UncheckedIo.get(() -> NetworkInterface.getByInetAddress(InetAddress.getByName(gateway)) != null);
    }
}
