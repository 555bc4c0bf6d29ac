package dev.faultline.compose;

import dev.faultline.compose.file.ComposeFile;
import dev.faultline.compose.file.OtherVersion;
import dev.faultline.compose.service.OutsideSetting;
import dev.faultline.compose.service.Service;
import dev.faultline.harness.cluster.HostSettings;
import java.util.List;
import java.util.Objects;

/** Refuses a second version that cannot run on the nodes, which are made for the Compose file's own and stay during an upgrade. */
final class VersionCheck {
    private VersionCheck() {}

    /** @throws IllegalArgumentException with one line that names the file, the line and the service */
    static void require(OtherVersion other, ComposeFile own, FaultlineSection settings) {
        OutsideSetting.require(settings.outside(), other.file().services().values());
        for (Group group : settings.groups()) {
            group.services().forEach(service -> requireSameNodes(service, group, other));
        }
        for (Service service : own.services().values()) {
            Service twin = other.file().services().get(service.name());
            if (twin != null && twin.replicas() > 0 && service.replicas() > 0 && !serves(service.host(), twin.host())) {
                throw other.setting()
                        .source()
                        .wrong(
                                "changes the host name, an alias, the address, the name servers, the extra hosts or a network sysctl of "
                                        + service.name()
                                        + ", which stay during an upgrade: give both versions the same");
            }
        }
    }

    private static void requireSameNodes(Service service, Group group, OtherVersion other) {
        Service twin = other.file().services().get(service.name());
        int replicas = twin == null ? 0 : twin.replicas();
        if (twin == null || replicas != service.replicas()) {
            throw other.setting()
                    .source()
                    .wrong("changes the number of nodes of " + service.name() + " from " + service.replicas() + " to "
                            + replicas + ": give both versions the same replicas, or leave it out of nodes");
        }
        List<Integer> moved = Objects.requireNonNull(group.ports().get(service.name())).client().stream()
                .limit(1)
                .filter(port -> service.ports().contains(port)
                        && !twin.ports().isEmpty()
                        && !twin.ports().contains(port))
                .toList();
        if (!moved.isEmpty()) {
            throw other.setting()
                    .source()
                    .wrong("removes the port " + moved.get(0) + " of " + service.name()
                            + ", which its clients use during an upgrade: let both versions serve on it");
        }
    }

    /** Whether a host that has these settings can run a container that wants those. */
    private static boolean serves(HostSettings has, HostSettings wanted) {
        return has.hostname().equals(wanted.hostname())
                && has.aliases().containsAll(wanted.aliases())
                && has.hosts().equals(wanted.hosts())
                && has.dns().equals(wanted.dns())
                && has.dnsSearch().equals(wanted.dnsSearch())
                && has.dnsOptions().equals(wanted.dnsOptions())
                && has.sysctls().equals(wanted.sysctls())
                && has.addressing().address().equals(wanted.addressing().address());
    }
}
