package dev.faultline.harness.cluster.docker;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.HostConfig;
import java.util.List;

/** The extra privileges that a node needs to set firewall rules, skew the clocks of processes, and mount disks. */
final class NodePrivileges {
    private static final Device FUSE = Device.parse("/dev/fuse:/dev/fuse:rwm");

    /** Otherwise AppArmor and SELinux block mounts, and access to the processes of another container. */
    static final List<String> UNCONFINED = List.of("apparmor=unconfined", "label=disable");

    private NodePrivileges() {}

    /** @param disks whether it may mount file systems of its own */
    static HostConfig on(String network, boolean disks) {
        HostConfig config = HostConfig.newHostConfig()
                .withNetworkMode(network)
                .withCapAdd(Capability.NET_ADMIN, Capability.SYS_PTRACE)
                .withSecurityOpts(UNCONFINED)
                .withInit(true);
        if (disks) {
            config.withDevices(FUSE).withCapAdd(Capability.NET_ADMIN, Capability.SYS_PTRACE, Capability.SYS_ADMIN);
        }
        return config;
    }
}
